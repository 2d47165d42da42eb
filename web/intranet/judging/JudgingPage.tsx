/** Talent review page (人才评审) for the office: lists incoming applications and shows the next action for the selected one. */
import { Button } from 'antd'
import { useState } from 'react'
import { decideJudged, getJudged, judgingStates, listJudged, putReviewers, reviewerVerdicts } from '#contract/intranet/judging'
import type { ReturnsOf } from '#contract/operation'
import { useDraft } from '../../shared/form/draft.ts'
import { Form } from '../../console/ui/field/Form.tsx'
import { CheckboxChips } from '../../console/ui/field/CheckboxChips.tsx'
import { QueryBoundary } from '../../console/ui/QueryBoundary.tsx'
import { usePermission } from '../../console/ui/permissions.ts'
import { DescriptionList } from '../../console/ui/list/DescriptionList.tsx'
import { useFilters } from '../../console/ui/list/filters.tsx'
import { ListPage } from '../../console/ui/list/ListPage.tsx'
import type { ListColumn } from '../../console/ui/list/DataTable.tsx'
import { dynamicKey, useLocalize, useT } from '../../shared/i18n.ts'
import { useAction, useOperation, usePagedOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { PaperCheck } from './PaperCheck.tsx'

const tones = { ARRIVED: 'accent', REVIEWED: 'wait', TO_DECIDE: 'accent', CHOSEN: 'ok', NOT_CHOSEN: 'calm', WITHDRAWN: 'calm' } as const

interface Params {
  organisationId: string
  applicationId: string
}

interface ApplicationFormProps {
  params: Params
  judged: ReturnsOf<typeof getJudged>
}

export function JudgingPage() {
  const t = useT()
  const columns = useColumns()
  const organisationId = useSession().post?.organisationId ?? ''
  const filters = useFilters({
    which: {
      type: 'one of',
      label: t('judging.which'),
      usual: 'open',
      options: ['open', 'ended'],
      nameOf: (each) => t(dynamicKey(`judging.show.${each}`)),
    },
  })
  const request = usePagedOperation(listJudged, {
    params: { organisationId },
    query: { which: filters.chosen.which === 'ended' ? 'ended' : 'open' },
  })
  return (
    <ListPage
      label={t('judging.page')}
      filters={filters}
      request={request}
      empty={t('judging.empty')}
      idOf={({ id }) => id}
      columns={columns}
      panes={{
        application: (applicationId) => ({
          title: t('judging.application'),
          wide: true,
          body: <ApplicationDetail params={{ organisationId, applicationId }} />,
        }),
      }}
    />
  )
}

function ApplicationDetail({ params }: { params: Params }) {
  const t = useT()
  const localize = useLocalize()
  const isHead = usePermission()('decide:personnel', params.organisationId)
  const request = useOperation(getJudged, { params })
  const [changing, setChanging] = useState(false)
  return (
    <QueryBoundary request={request}>
      {(judged) => {
        const { state, line, track, unit, signers, recommendation, text, reviewers } = judged
        const seated = reviewers.filter((reviewer) => reviewer.seated)
        const isAssigning = state === 'ARRIVED' || (changing && state === 'REVIEWED')
        return (
          <>
            <DescriptionList
              facts={[
                [t('judging.state'), t(judgingStates.words[state])],
                [t('judging.applicant'), line],
                [t('judging.track'), localize(track)],
                [t('judging.recommended'), [unit, recommendation].filter(Boolean).join('：')],
                signers !== '' && [t('judging.signers'), signers],
                state !== 'WITHDRAWN' && [t('judging.papers'), t('judging.papersOutside')],
                (!isAssigning || judged.isFixed) && [t('judging.text'), text],
              ]}
            />
            <PaperCheck key={judged.id} params={params} judged={judged} />
            {seated.length > 0 && (
              <section>
                <h3>{t('judging.reviewers')}</h3>
                <ul className="effects points">
                  {seated.map(({ accountId, name, answered, verdict, opinion }) => (
                    <li key={accountId}>
                      <b>{name}</b>{' '}
                      {t(verdict === null ? (answered ? 'judging.answered' : 'judging.waited') : reviewerVerdicts.words[verdict])}
                      {opinion !== '' && <span className="quiet"> · {opinion}</span>}
                    </li>
                  ))}
                </ul>
              </section>
            )}
            {isAssigning && (
              <AssignReviewersForm params={params} judged={judged} onSend={() => setChanging(true)} onDone={() => setChanging(false)} />
            )}
            {state === 'REVIEWED' && !changing && <Button onClick={() => setChanging(true)}>{t('judging.change')}</Button>}
            {state === 'TO_DECIDE' && isHead && <DecisionForm params={params} judged={judged} />}
            {(state === 'CHOSEN' || state === 'NOT_CHOSEN') && <p className="quiet">{t('judging.leaves')}</p>}
          </>
        )
      }}
    </QueryBoundary>
  )
}

/** @param onSend must keep the form open, even if a colleague has assigned reviewers meanwhile */
function AssignReviewersForm({
  params,
  judged: { id, text, isFixed, least, reviewers, assignmentVersion },
  onSend,
  onDone,
}: ApplicationFormProps & { onSend: () => void; onDone: () => void }) {
  const t = useT()
  const localize = useLocalize()
  const assigning = useAction(putReviewers)
  const unanswered = reviewers.filter(({ answered }) => !answered)
  const eligible = unanswered.filter(({ conflict }) => conflict === null)
  const conflicts = unanswered.flatMap(({ name, conflict }) => (conflict === null ? [] : [`${name} ${localize(conflict)}`]))
  const draft = useDraft(`blinded.${id}`, {
    text,
    reviewers: eligible.filter(({ seated }) => seated).map(({ accountId }) => accountId),
    version: assignmentVersion,
  })
  const formatReviewers = (ids: string[]) => reviewers.flatMap(({ accountId, name }) => (ids.includes(accountId) ? name : [])).join('\n')
  return (
    <Form
      label={t('judging.give')}
      submitLabel={t('judging.give')}
      draft={draft}
      fields={{
        text: !isFixed && { type: 'text', label: t('judging.text'), hint: t('judging.textHint'), longest: 4000, lines: 6, wide: true },
      }}
      toldBelow={{ reviewers: t('judging.reviewers') }}
      conflictLabels={{ reviewers: { label: t('judging.reviewers'), format: formatReviewers } }}
      action={assigning}
      onSend={(body) => {
        onSend()
        return assigning.run({ params, body })
      }}
      onDone={onDone}
    >
      <CheckboxChips
        label={t('judging.choose', { least })}
        hint={
          reviewers.length === 0
            ? t('judging.noReviewers')
            : conflicts.length === 0
              ? undefined
              : t('judging.barred', { names: conflicts.join('；') })
        }
        error={assigning.problem?.of('body.reviewers')}
        chosen={draft.value.reviewers}
        options={eligible.map(({ accountId, name, unit }) => ({ value: accountId, name: `${name} · ${unit}` }))}
        onChange={(chosen) => draft.change({ reviewers: chosen })}
      />
    </Form>
  )
}

function DecisionForm({ params, judged: { id, name } }: ApplicationFormProps) {
  const t = useT()
  const deciding = useAction(decideJudged)
  const draft = useDraft(`judged.${id}`, { result: '' })
  const { result } = draft.value
  const nameOf = (each: string) => t(judgingStates.words[each === 'CHOSEN' ? each : 'NOT_CHOSEN'])
  return (
    <Form
      label={t('judging.decide')}
      submitLabel={t('judging.decide')}
      draft={draft}
      fields={{
        result: { type: 'one of', label: t('judging.result'), none: t('judging.open'), options: ['CHOSEN', 'NOT_CHOSEN'], nameOf },
      }}
      ready={result !== ''}
      follows={[t('judging.leaves')]}
      sure={t('judging.sure', { name, result: nameOf(result) })}
      action={deciding}
      onSend={() => deciding.run({ params, body: { chosen: result === 'CHOSEN' } })}
    />
  )
}

function useColumns(): ListColumn<ReturnsOf<typeof listJudged>['items'][number]>[] {
  const t = useT()
  const localize = useLocalize()
  return [
    { key: 'name', title: t('judging.applicant'), isBold: true, cell: ({ name }) => name || '—' },
    { key: 'track', title: t('judging.track'), cell: ({ track }) => localize(track) },
    {
      key: 'state',
      title: t('judging.state'),
      cell: ({ state }) => t(judgingStates.words[state]),
      tone: ({ state }) => tones[state],
    },
    { key: 'due', title: t('judging.due'), cell: ({ dueOn }) => dueOn, hideWhenNarrow: true },
    { key: 'number', title: t('judging.number'), cell: ({ number }) => number, hideWhenNarrow: true },
  ]
}
