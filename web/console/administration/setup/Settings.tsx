/** The first three steps as they look after the set-up: what was entered, and what can still be changed. */
import { Alert, Button, Descriptions, Form, Input } from 'antd'
import type { ReturnsOf } from '#contract/operation'
import { getGoLiveDay, putGoLiveDay } from '#contract/directory/organisations'
import { roles } from '#contract/roles'
import { type getChecklist, putDisplayName, putLogo, removeLogo } from '#contract/administration/setup'
import { defaultBrandColour } from '../../../shared/brandColours.ts'
import { Logo, refreshBranding, useBranding } from '../../../shared/branding.tsx'
import { call, type Problem } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation, useAsyncAction } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { LogoPicker } from './LogoPicker.tsx'
import { DayInput } from './TopFields.tsx'
import { useState } from 'react'

export type Checklist = ReturnsOf<typeof getChecklist>

/** Runs a change, and gives the message that says how it ended. */
function useSaving() {
  const t = useT()
  const [outcome, setOutcome] = useState<Problem | 'saved'>()
  const { run, busy } = useAsyncAction((change: () => Promise<unknown>) => change())
  function save(change: () => Promise<unknown>): void {
    setOutcome(undefined)
    run(change).then(() => setOutcome('saved'), setOutcome)
  }
  const message =
    outcome === 'saved' ? (
      <Alert type="success" showIcon title={t('setup.saved')} />
    ) : (
      outcome && <Alert type="error" showIcon title={outcome.fields[0]?.message ?? outcome.message} />
    )
  return { save, busy, message }
}

export function TopSettings({ organisationId, checklist: { organisation } }: { organisationId: string; checklist: Checklist }) {
  const t = useT()
  const params = { organisationId }
  const { save, busy, message } = useSaving()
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
      <QueryBoundary request={request}>
        {(current) => (
          <Form<{ day: string }>
            className="wizard-form"
            layout="vertical"
            initialValues={current}
            onFinish={(body) => save(() => call(putGoLiveDay, { params, body }))}
          >
            <Form.Item name="day" label={t('setup.top.goLiveOn')} extra={t('setup.top.goLiveHint')} rules={[{ required: true }]}>
              <DayInput />
            </Form.Item>
            <Button htmlType="submit" loading={busy}>
              {t('setup.save')}
            </Button>
          </Form>
        )}
      </QueryBoundary>
      {message}
    </>
  )
}

export function BrandingSettings({ organisationId }: { organisationId: string }) {
  const t = useT()
  const params = { organisationId }
  const { logoVersion, brandColour } = useBranding()
  const { save, busy, message } = useSaving()
  const saveBranding = (change: () => Promise<unknown>) => save(() => change().then(refreshBranding))
  const displayName = t('shared.name')
  return (
    <>
      <Form<{ displayName: string; brandColour: string }>
        key={`${displayName}${brandColour}`}
        className="wizard-form"
        layout="vertical"
        initialValues={{ displayName, brandColour: brandColour ?? defaultBrandColour }}
        onFinish={(body) => saveBranding(() => call(putDisplayName, { params, body }))}
      >
        <Form.Item name="displayName" label={t('setup.displayName')} rules={[{ required: true, whitespace: true, max: 16 }]}>
          <Input />
        </Form.Item>
        <Form.Item name="brandColour" label={t('setup.brandColour')} extra={t('setup.brandColourHint')}>
          <input type="color" />
        </Form.Item>
        <Form.Item label={t('setup.logo.label')} extra={t('setup.logo.hint')}>
          <LogoPicker
            preview={<Logo size={56} />}
            onPick={(body) => saveBranding(() => call(putLogo, { params, body }))}
            onRemove={logoVersion === null ? undefined : () => saveBranding(() => call(removeLogo, { params }))}
          />
        </Form.Item>
        <Button htmlType="submit" loading={busy}>
          {t('setup.save')}
        </Button>
      </Form>
      {message}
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
