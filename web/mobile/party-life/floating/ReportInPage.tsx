/** Page for reporting in (报到), opened from a host's link or poster. Shows the host and the next steps, and confirms with one tap. */
import { useState } from 'react'
import { useLocation } from 'wouter'
import { getMyFloating, takeMyStep } from '#contract/party-life/floating'
import { listHosts } from '#contract/party-life/hosts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { today } from '../../ui/days.ts'
import { Page } from '../../ui/Page.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { useRejectedCommand } from '../../portal/sync/useRejectedCommand.ts'
import { HostFacts } from './Hosts.tsx'
import { QueuedFloatingCommands } from './RegistrationPage.tsx'
import type { MyFloating } from './model.ts'

export function ReportInPage({ hostId }: { hostId: string }) {
  const t = useT()
  const request = useOperation(getMyFloating, {})
  return (
    <Page title={t('mobile.floating.step.REPORT_IN')} back="/floating/hosts">
      <QueuedFloatingCommands />
      <QueryBoundary request={request}>{(floating) => <ReportInForm my={floating} hostId={hostId} />}</QueryBoundary>
    </Page>
  )
}

function ReportInForm({ my: { registration }, hostId }: { my: MyFloating; hostId: string }) {
  const t = useT()
  const [, navigate] = useLocation()
  const rejected = useRejectedCommand(takeMyStep, registration === null ? {} : { registrationId: registration.id })
  const [stepId] = useState(() => (rejected?.body.action === 'REPORT_IN' ? rejected.params.stepId : newId()))
  const hosts = useOperation(listHosts, { query: {} })
  const { run, busy, problem } = useAction(takeMyStep)
  const host = hosts.data?.items.find(({ organisationId }) => organisationId === hostId)
  const mayReport = registration?.may.includes('REPORT_IN') === true

  function report() {
    if (registration === null) return
    run({ params: { registrationId: registration.id, stepId }, body: { action: 'REPORT_IN', on: today(), hostId } }).then(
      () => navigate('/floating', { replace: true }),
      () => {},
    )
  }

  return (
    <>
      <section className="card">
        <p className="lead">{host?.organisationName ?? t('mobile.floating.arrive.unnamed')}</p>
        {host !== undefined && <HostFacts host={host} />}
      </section>
      {mayReport ? (
        <>
          <p className="quiet">{t('mobile.floating.arrive.follows')}</p>
          <ErrorMessage problem={problem} />
          <button type="button" className="button wide" disabled={busy} onClick={report}>
            {t('mobile.floating.arrive.here')}
          </button>
        </>
      ) : (
        <p className="nothing">
          {t(
            registration === null
              ? 'mobile.floating.arrive.notOut'
              : registration.hostId === hostId
                ? 'mobile.floating.arrive.done'
                : registration.state === 'REGISTERED_OUT'
                  ? 'mobile.floating.arrive.noPass'
                  : 'mobile.floating.arrive.elsewhere',
            { host: registration?.hostName ?? '' },
          )}
        </p>
      )}
    </>
  )
}
