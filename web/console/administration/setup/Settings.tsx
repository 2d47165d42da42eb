/** The first three steps as they look after the set-up: what was entered, and what can still be changed. */
import { Alert, Button, Descriptions, Form, Input } from 'antd'
import type { ReturnsOf } from '#contract/operation'
import { getGoLiveDay, putGoLiveDay } from '#contract/directory/organisations'
import { roles } from '#contract/roles'
import { getBranding, type getChecklist, putDisplayName, putLogo, removeLogo } from '#contract/administration/setup'
import { defaultBrandColour } from '../../../shared/brandColours.ts'
import { Logo, refreshBranding } from '../../../shared/branding.tsx'
import { call, type Problem } from '../../../shared/client.ts'
import { EditConflict } from '../../../shared/form/EditConflict.tsx'
import { useT } from '../../../shared/i18n.ts'
import { useOperation, useAsyncAction } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useMemoryDraft } from '../../ui/field/useMemoryDraft.ts'
import { LogoPicker } from './LogoPicker.tsx'
import { DayInput } from './TopFields.tsx'
import { useId, useState } from 'react'

export type Checklist = ReturnsOf<typeof getChecklist>

/** Runs a change, and gives the message that says how it ended. */
function useSaving() {
  const t = useT()
  const [outcome, setOutcome] = useState<Problem | 'saved'>()
  const { run, busy } = useAsyncAction((change: () => Promise<unknown>) => change())
  function save(change: () => Promise<unknown>, onSaved?: () => void): void {
    setOutcome(undefined)
    run(change).then(() => {
      onSaved?.()
      return setOutcome('saved')
    }, setOutcome)
  }
  const message =
    outcome === 'saved' ? (
      <Alert type="success" showIcon title={t('setup.saved')} />
    ) : (
      outcome && <Alert type="error" showIcon title={outcome.fields[0]?.message ?? outcome.message} />
    )
  return { save, busy, problem: outcome === 'saved' ? undefined : outcome, message }
}

export function TopSettings({ organisationId, checklist: { organisation } }: { organisationId: string; checklist: Checklist }) {
  const t = useT()
  const params = { organisationId }
  const request = useOperation(getGoLiveDay, { params })
  return (
    <>
      <Descriptions
        column={1}
        items={[
          { label: t('setup.top.nameFull'), children: organisation.nameFull },
          { label: t('setup.top.shortName'), children: organisation.shortName },
          { label: t('setup.top.area'), children: organisation.areaName },
        ]}
      />
      <QueryBoundary request={request}>{(saved) => <GoLiveForm params={params} saved={saved} />}</QueryBoundary>
    </>
  )
}

function GoLiveForm({ params, saved }: { params: { organisationId: string }; saved: ReturnsOf<typeof getGoLiveDay> }) {
  const t = useT()
  const id = useId()
  const { save, busy, problem, message } = useSaving()
  const draft = useMemoryDraft(saved)
  const { day, version } = draft.value
  const label = t('setup.top.goLiveOn')
  return (
    <>
      <Form
        className="wizard-form"
        layout="vertical"
        onFinish={() => day !== null && save(() => call(putGoLiveDay, { params, body: { day, version } }), draft.clear)}
      >
        <Form.Item htmlFor={id} label={label} extra={t('setup.top.goLiveHint')} required>
          <DayInput id={id} value={day} onChange={(chosen) => draft.change({ day: chosen })} />
        </Form.Item>
        <Button htmlType="submit" loading={busy} disabled={day === null}>
          {t('setup.save')}
        </Button>
      </Form>
      <EditConflict edit={draft} labels={{ day: label }} problem={problem}>
        {message}
      </EditConflict>
    </>
  )
}

export function BrandingSettings({ organisationId }: { organisationId: string }) {
  const request = useOperation(getBranding, {})
  return <QueryBoundary request={request}>{(saved) => <BrandingForm params={{ organisationId }} saved={saved} />}</QueryBoundary>
}

function BrandingForm({ params, saved }: { params: { organisationId: string }; saved: ReturnsOf<typeof getBranding> }) {
  const t = useT()
  const id = useId()
  const { save, busy, problem, message } = useSaving()
  const saveBranding = (change: () => Promise<unknown>, onSaved?: () => void) => save(() => change().then(refreshBranding), onSaved)
  const draft = useMemoryDraft({
    displayName: saved.displayName ?? t('shared.name'),
    brandColour: saved.brandColour ?? defaultBrandColour,
    version: saved.displayNameVersion,
  })
  const body = draft.value
  const labels = { displayName: t('setup.displayName'), brandColour: t('setup.brandColour') }
  return (
    <>
      <Form
        className="wizard-form"
        layout="vertical"
        onFinish={() => saveBranding(() => call(putDisplayName, { params, body }), draft.clear)}
      >
        <Form.Item htmlFor={`${id}name`} label={labels.displayName} required>
          <Input id={`${id}name`} value={body.displayName} onChange={({ target }) => draft.change({ displayName: target.value })} />
        </Form.Item>
        <Form.Item htmlFor={`${id}colour`} label={labels.brandColour} extra={t('setup.brandColourHint')}>
          <input
            id={`${id}colour`}
            type="color"
            value={body.brandColour}
            onChange={({ target }) => draft.change({ brandColour: target.value })}
          />
        </Form.Item>
        <Form.Item label={t('setup.logo.label')} extra={t('setup.logo.hint')}>
          <LogoPicker
            preview={<Logo size={56} />}
            onPick={(picture) => saveBranding(() => call(putLogo, { params, body: picture }))}
            onRemove={saved.logoVersion === null ? undefined : () => saveBranding(() => call(removeLogo, { params }))}
          />
        </Form.Item>
        <Button htmlType="submit" loading={busy}>
          {t('setup.save')}
        </Button>
      </Form>
      <EditConflict edit={draft} labels={labels} problem={problem}>
        {message}
      </EditConflict>
    </>
  )
}

export function Administrators({ checklist: { administrators } }: { checklist: Checklist }) {
  const t = useT()
  return (
    <>
      <Descriptions column={1} items={administrators.map(({ name, role }) => ({ label: t(roles[role]), children: name }))} />
      <p>{t('setup.person.change')}</p>
    </>
  )
}
