/**
 * Manages yearly attendance exemptions (长期免到), which replace individual leave requests, and home visits to exempt members (送学上门).
 */
import { useState } from 'react'
import { exemptionReasons, listExemptions, putExemption, putHomeVisit } from '#contract/party-life/exemptions'
import { leaveReasons } from '#contract/party-life/meetings'
import { listMembers } from '#contract/directory/members'
import type { ReturnsOf } from '#contract/operation'
import { formatDate } from '../../../../shared/dates.ts'
import { newId } from '../../../../shared/device.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { optionsFrom, useFormValues } from '../../../../shared/questions.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Empty } from '../../../../shared/states.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { thisYear, today } from '../../../ui/days.ts'
import { FormSheet } from '../../../ui/FormSheet.tsx'
import { Page } from '../../../ui/Page.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { type RejectedCommand, useRejectedCommand } from '../../../portal/sync/useRejectedCommand.ts'
import { postHasPermission } from './gathering.ts'
import { useDraft } from '../../../../shared/form/draft.ts'

type Exemption = ReturnsOf<typeof listExemptions>['items'][number]

export function Exemptions() {
  const t = useT()
  const localize = useLocalize()
  const { post } = useSession()
  const organisationId = post?.organisationId ?? ''
  const canWrite = postHasPermission(post, 'write:gathering')
  const request = useOperation(listExemptions, { params: { organisationId } }, { enabled: canWrite })
  const items = request.data?.items ?? []
  const rejected = useRejectedCommand(putExemption, { organisationId })
  const visit = useRejectedCommand(putHomeVisit, { organisationId })
  // Reopen the form of a rejected command until the user closes it.
  const [wanted, setAdding] = useState<boolean>()
  const adding = wanted ?? (rejected !== undefined && rejected.body.version === undefined)
  const [visited, setVisiting] = useState<Exemption | null>()
  const visiting = visited === undefined ? items.find(({ id }) => id === visit?.params.exemptionId) : visited
  return (
    <Page
      title={t('mobile.exempt.title')}
      back="/meetings"
      foot={
        canWrite && (
          <div className="acts">
            <button type="button" className="button" aria-haspopup="dialog" onClick={() => setAdding(true)}>
              {t('mobile.exempt.add')}
            </button>
          </div>
        )
      }
    >
      {canWrite ? (
        <QueryBoundary request={request}>
          {({ items: all, means }) => (
            <>
              {all.length === 0 && <Empty text={t('mobile.exempt.empty')} />}
              {all.map((item) => (
                <ExemptionCard key={item.id} item={item} organisationId={organisationId} onVisit={() => setVisiting(item)} />
              ))}
              {means.map(({ ruleId, sentence }) => (
                <p key={ruleId} className="note">
                  {localize(sentence)}
                </p>
              ))}
            </>
          )}
        </QueryBoundary>
      ) : (
        <Empty text={t('mobile.plan.notYours')} />
      )}
      {adding && <AddExemptionSheet organisationId={organisationId} known={items} refused={rejected} onClose={() => setAdding(false)} />}
      {visiting && <HomeVisitSheet organisationId={organisationId} item={visiting} refused={visit} onClose={() => setVisiting(null)} />}
    </Page>
  )
}

function ExemptionCard({ item, organisationId, onVisit }: { item: Exemption; organisationId: string; onVisit: () => void }) {
  const t = useT()
  const language = useLanguage()
  const { run, busy, problem } = useAction(putExemption)
  const { id: exemptionId, memberId, year, reason, version } = item
  const end = () =>
    void run({
      params: { organisationId, exemptionId },
      body: { memberId, year, reason, version, endedOn: today() },
    }).catch(() => {})
  return (
    <section className="card said" aria-label={item.name}>
      <p>
        <b>{item.name}</b>（{t(leaveReasons.words[reason])}）
      </p>
      <p className="quiet">
        {item.endedOn === null
          ? t('mobile.exempt.year', { year, name: item.setByName })
          : t('mobile.exempt.ended', { day: formatDate(item.endedOn, language) })}
      </p>
      {item.visits.length > 0 && (
        <ul>
          {item.visits.map((visit) => (
            <li key={visit.id}>
              {t('mobile.exempt.visited', { day: formatDate(visit.on, language), visitors: visit.visitors, brought: visit.brought })}
            </li>
          ))}
        </ul>
      )}
      <ErrorMessage problem={problem} />
      <div className="card-acts">
        <button type="button" className="button small" aria-haspopup="dialog" onClick={onVisit}>
          {t('mobile.exempt.visit')}
        </button>
        {item.endedOn === null && (
          <button type="button" className="text quiet" disabled={busy} onClick={end}>
            {t('mobile.exempt.end')}
          </button>
        )}
      </div>
    </section>
  )
}

interface AddExemptionSheetProps {
  organisationId: string
  known: readonly Exemption[]
  /** A rejected submission that prefills the form. */
  refused: RejectedCommand<typeof putExemption> | undefined
  onClose: () => void
}

function AddExemptionSheet({ organisationId, known, refused, onClose }: AddExemptionSheetProps) {
  const t = useT()
  const { me } = useSession()
  const people = useOperation(listMembers, { params: { organisationId }, query: { limit: 200 } }).data?.items ?? []
  const [exemptionId] = useState(() => refused?.params.exemptionId ?? newId())
  const answers = useFormValues({ memberId: refused?.body.memberId ?? '', reason: refused?.body.reason ?? 'AGE_OR_DISABILITY' })
  const { run, busy, problem } = useAction(putExemption)
  // Users cannot exempt themselves.
  const excludedIds = new Set([me.member?.memberId, ...known.filter(({ endedOn }) => endedOn === null).map(({ memberId }) => memberId)])
  const candidates = people.filter(({ id }) => !excludedIds.has(id))
  return (
    <FormSheet
      title={t('mobile.exempt.add')}
      answers={answers}
      fields={{
        memberId: {
          type: 'one of',
          label: t('mobile.exempt.who'),
          none: t('mobile.exempt.choose'),
          ...optionsFrom(candidates.map(({ id, name }) => [id, name])),
        },
        reason: {
          type: 'one of',
          label: t('mobile.exempt.why'),
          spread: true,
          ...optionsFrom(exemptionReasons.map((reason) => [reason, t(leaveReasons.words[reason])])),
        },
      }}
      submitLabel={t('mobile.exempt.doAdd', { year: thisYear() })}
      ready={answers.value.memberId !== ''}
      busy={busy}
      problem={problem ?? refused?.problem ?? null}
      onSend={() =>
        run({ params: { organisationId, exemptionId }, body: { ...answers.value, year: Number(thisYear()), version: undefined } })
      }
      onClose={onClose}
    />
  )
}

interface HomeVisitSheetProps {
  organisationId: string
  item: Exemption
  /** A rejected submission that prefills the form. */
  refused: RejectedCommand<typeof putHomeVisit> | undefined
  onClose: () => void
}

function HomeVisitSheet({ organisationId, item, refused: last, onClose }: HomeVisitSheetProps) {
  const t = useT()
  const { me } = useSession()
  const rejected = last?.params.exemptionId === item.id ? last : undefined
  const [visitId] = useState(() => rejected?.params.visitId ?? newId())
  const answers = useDraft(`homeVisit.${item.id}`, { on: today(), visitors: me.name, brought: '', ...rejected?.body })
  const { run, busy, problem } = useAction(putHomeVisit)
  return (
    <FormSheet
      title={t('mobile.exempt.visitTo', { name: item.name })}
      answers={answers}
      fields={{
        on: { type: 'day', label: t('shared.plan.day') },
        visitors: { type: 'text', label: t('mobile.exempt.visitors'), longest: 60 },
        brought: { type: 'text', label: t('mobile.exempt.brought'), longest: 200, lines: 2 },
      }}
      submitLabel={t('mobile.exempt.doVisit')}
      busy={busy}
      problem={problem ?? rejected?.problem ?? null}
      onSend={() => run({ params: { organisationId, exemptionId: item.id, visitId }, body: answers.value })}
      onClose={onClose}
    />
  )
}
