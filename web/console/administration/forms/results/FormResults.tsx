/** One of the office's forms: its state and actions, and tabs for totals, replies, missing units and versions. */
import { Checkbox } from 'antd'
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { formAudiences } from '#contract/administration/formDesign'
import { getTotals } from '#contract/administration/forms'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { TabLinks } from '../../../ui/TabLinks.tsx'
import { useUrlState } from '../../../ui/urls.ts'
import { type OfficeForm, resultsPath, useFormParams } from '../officeForm.ts'
import { PhonePreview } from '../PhonePreview.tsx'
import { describeFormState } from '../statuses.ts'
import { FormActions } from './FormActions.tsx'
import { MissingUnits, ReplyList } from './ReplyLists.tsx'
import { Totals } from './Totals.tsx'
import { RequestLink, Versions } from './Versions.tsx'
import { renderStatus } from '../../../ui/list/renderCell.tsx'

type Tab = 'totals' | 'replies' | 'missing' | 'preview' | 'versions'

function listTabs({ liveVersion, mayReadReplies, audience, versions }: OfficeForm): Tab[] {
  const hasResults = liveVersion !== null && mayReadReplies
  const shown: Record<Tab, boolean> = {
    totals: hasResults,
    replies: hasResults,
    missing: hasResults && audience === 'COLLECTION',
    preview: !hasResults,
    versions: versions.length > 0,
  }
  return (Object.keys(shown) as Tab[]).filter((tab) => shown[tab])
}

export function FormResults({ form }: { form: OfficeForm }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const address = useUrlState()
  const params = useFormParams(form.id)
  const enabled = form.liveVersion !== null && form.mayReadReplies
  const overall = useOperation(getTotals, { params, query: {} }, { enabled }).data
  const periods = overall?.periods ?? []
  const currentPeriod = overall?.currentPeriod ?? undefined
  // A periodic collection opens on its current period: adding up head counts over several months would mislead.
  const chosen = address.get('period')
  const period = chosen === 'all' ? undefined : (periods.find((day) => day === chosen) ?? currentPeriod)
  const hasApprovals = form.versions.some(({ design }) => design.approvals.length > 0)
  const isApprovedOnly = hasApprovals && address.get('view') === 'approved'
  const query = { period, approvedOnly: isApprovedOnly ? ('true' as const) : undefined }
  const totals = useOperation(getTotals, { params, query }, { enabled, refetchInterval: 60_000 })
  const tabs = listTabs(form)
  const tab = tabs.find((each) => each === address.get('tab')) ?? tabs[0]
  const pathOf = (to: Tab): string =>
    `${resultsPath(form.id)}&tab=${to}${chosen === undefined ? '' : `&period=${chosen}`}${isApprovedOnly ? '&view=approved' : ''}`
  const latest = form.versions.at(-1)
  return (
    <>
      <div className="forms-head stack">
        <div className="form-title">
          <Link href="/forms" className="back">
            {t('officeForms.toList')}
          </Link>
          <h2>{form.title || t('formDesigner.untitled')}</h2>
          {renderStatus(describeFormState(form))}
          <span className="quiet">{t(formAudiences.words[form.audience])}</span>
          {form.closesOn !== null && (
            <span className="quiet">{t('formDesigner.acceptsUntil', { day: formatDate(form.closesOn, language) })}</span>
          )}
          {latest && form.hasUnpublishedChanges && <span className="flag wait">{t('formDesigner.unpublished')}</span>}
          {periods.length > 0 && (
            <NativeSelect
              aria-label={t('formDesigner.period')}
              none={t('formDesigner.allPeriods')}
              options={periods}
              nameOf={(day) => t('formDesigner.periodOf', { day: formatDate(day, language) })}
              value={period ?? ''}
              onChoose={(day = 'all') => address.set({ period: day })}
            />
          )}
          {enabled && hasApprovals && (
            <Checkbox checked={isApprovedOnly} onChange={({ target }) => address.set({ view: target.checked ? 'approved' : undefined })}>
              {t('formDesigner.approvedOnly')}
            </Checkbox>
          )}
        </div>
        <FormActions form={form} query={query} />
        {latest?.request && latest.version !== form.liveVersion && (
          <p className="note">
            {t('formDesigner.reviewState', { version: latest.version, state: t(latest.request.stateWords) })}{' '}
            <RequestLink caseId={latest.request.caseId} label={t('formDesigner.openReview')} />
          </p>
        )}
        {!form.mayReadReplies && <p className="note">{t('officeForms.restricted')}</p>}
        {period === undefined && currentPeriod !== undefined && (tab === 'totals' || tab === 'missing') && (
          <p className="note">{t('formDesigner.currentPeriodOnly', { day: formatDate(currentPeriod, language) })}</p>
        )}
        <TabLinks
          label={t('formDesigner.results')}
          links={tabs.map((key) => ({ key, href: pathOf(key), name: t(`formDesigner.tabs.${key}`), current: key === tab }))}
        />
      </div>
      {tab === 'totals' && (
        <QueryBoundary request={totals}>
          {(data) => <Totals totals={data} isApprovedOnly={isApprovedOnly} missingPath={pathOf('missing')} />}
        </QueryBoundary>
      )}
      {tab === 'replies' && <ReplyList form={form} period={period} isWithheld={totals.data?.withheld === true} />}
      {tab === 'missing' && (
        <MissingUnits
          mayRemind={form.state === 'OPEN' && (period === undefined || period === currentPeriod)}
          form={form}
          period={period ?? currentPeriod}
        />
      )}
      {tab === 'preview' && (
        <div className="page stack form-totals">
          <PhonePreview design={form.design} />
        </div>
      )}
      {tab === 'versions' && <Versions form={form} />}
    </>
  )
}
