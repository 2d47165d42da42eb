/** The first three steps as they look after the set-up: what was entered, and what can still be changed. */
import { Alert, Descriptions } from 'antd'
import { useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { getGoLiveDay, putGoLiveDay } from '#contract/directory/organisations'
import { roles } from '#contract/roles'
import { getBranding, type getChecklist, putDisplayName, putLogo, removeLogo } from '#contract/administration/setup'
import { defaultBrandColour } from '../../../shared/brandColours.ts'
import { Logo, refreshBranding } from '../../../shared/branding.tsx'
import { call } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useAsyncAction, useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { LogoPicker } from './LogoPicker.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

export type Checklist = ReturnsOf<typeof getChecklist>

function SavedNotice() {
  const t = useT()
  return <Alert type="success" showIcon title={t('setup.saved')} />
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
  const saving = useAction(putGoLiveDay)
  const draft = useDraft('goLiveDay', saved)
  const [isSaved, setSaved] = useState(false)
  return (
    <Form
      className="wizard-form"
      layout="compact"
      draft={draft}
      fields={{ day: { type: 'day', label: t('setup.top.goLiveOn'), hint: t('setup.top.goLiveHint'), wide: true } }}
      ready={draft.value.day !== null}
      action={saving}
      submitLabel={t('setup.save')}
      onSend={({ day, version }) => saving.run({ params, body: { day: day ?? '', version } })}
      onDone={() => setSaved(true)}
    >
      {isSaved && !draft.changed && <SavedNotice />}
    </Form>
  )
}

export function BrandingSettings({ organisationId }: { organisationId: string }) {
  const request = useOperation(getBranding, {})
  return <QueryBoundary request={request}>{(saved) => <BrandingForm params={{ organisationId }} saved={saved} />}</QueryBoundary>
}

function BrandingForm({ params, saved }: { params: { organisationId: string }; saved: ReturnsOf<typeof getBranding> }) {
  const t = useT()
  const [isSaved, setSaved] = useState(false)
  const saving = useAsyncAction(async (change: () => Promise<unknown>) => {
    setSaved(false)
    await change()
    await refreshBranding()
    setSaved(true)
  })
  const saveLogo = (change: () => Promise<unknown>) => void saving.run(change).catch(() => {})
  const draft = useDraft('branding', {
    displayName: saved.displayName ?? t('shared.name'),
    brandColour: saved.brandColour ?? defaultBrandColour,
    version: saved.displayNameVersion,
  })
  return (
    <Form
      className="wizard-form"
      layout="compact"
      draft={draft}
      fields={{
        displayName: { type: 'text', label: t('setup.displayName'), longest: 16, wide: true },
        brandColour: {
          type: 'own',
          label: t('setup.brandColour'),
          hint: t('setup.brandColourHint'),
          wide: true,
          field: (
            <input type="color" value={draft.value.brandColour} onChange={({ target }) => draft.change({ brandColour: target.value })} />
          ),
        },
      }}
      action={saving}
      submitLabel={t('setup.save')}
      onSend={(body) => saving.run(() => call(putDisplayName, { params, body }))}
    >
      <Field label={t('setup.logo.label')} hint={t('setup.logo.hint')} group>
        <LogoPicker
          preview={<Logo size={56} />}
          onPick={(picture) => saveLogo(() => call(putLogo, { params, body: picture }))}
          onRemove={saved.logoVersion === null ? undefined : () => saveLogo(() => call(removeLogo, { params }))}
        />
      </Field>
      {isSaved && !draft.changed && <SavedNotice />}
    </Form>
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
