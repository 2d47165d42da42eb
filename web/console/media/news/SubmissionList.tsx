/** Articles that subordinates have submitted to this organisation's channels, and those that it has submitted to superiors. */
import type { z } from 'zod'
import { decideSubmission, listOwnChannels, listSubmissions, type Submission, submissionStates } from '#contract/media/newsEditing'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { Form } from '../../ui/field/Form.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'
import { renderStatus, type Status, statusCell } from '../../ui/list/renderCell.tsx'
import { useToast } from '../../ui/toast.tsx'
import { PublishedArticle } from './PublishedArticle.tsx'

type Row = z.output<typeof Submission>

const tones = { PENDING: 'wait', ACCEPTED: 'ok', DECLINED: 'calm' } as const

export function SubmissionList({ organisationId }: { organisationId: string }) {
  const t = useT()
  const filters = useFilters({
    direction: {
      type: 'one of',
      label: t('newsroom.tab.submissions'),
      options: ['received', 'sent'],
      nameOf: (direction) => t(direction === 'sent' ? 'newsroom.submission.sent' : 'newsroom.submission.received'),
      usual: 'received',
      spread: true,
      clears: ['submission'],
    },
    q: { type: 'text', label: t('newsroom.searchTitles') },
    state: { type: 'one of', label: t('newsroom.status'), none: t('newsroom.anyStatus'), options: submissionStates },
  })
  const isReceived = filters.chosen.direction === 'received'
  const request = useList(listSubmissions, { params: { organisationId }, query: filters.chosen })
  const otherSide = t(isReceived ? 'newsroom.submission.from' : 'newsroom.offer.to')
  const otherSideOf = ({ fromName, toName }: Row) => (isReceived ? fromName : toName)
  const statusOf = ({ state }: Row): Status => [tones[state], t(submissionStates.words[state])]
  return (
    <ListPage
      label={t('newsroom.tab.submissions')}
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'newsroom.noMatch' : 'newsroom.submission.none')}
      idOf={({ id }) => id}
      columns={[
        { key: 'title', title: t('newsroom.field.title'), isBold: true, cell: ({ title }) => title },
        { key: 'state', title: t('newsroom.status'), ...statusCell(statusOf) },
        { key: 'side', title: otherSide, cell: otherSideOf },
        { key: 'channel', title: t('newsroom.field.channelId'), cell: ({ channel }) => t(channel.name), hideWhenNarrow: true },
        { key: 'submittedAt', title: t('newsroom.submission.at'), cell: ({ submittedAt }) => dateTimeText(submittedAt) },
      ]}
      panes={{
        submission(submissionId) {
          const row = request.data?.items.find(({ id }) => id === submissionId)
          if (row === undefined) return undefined
          const body = (
            <>
              <DescriptionList
                facts={[
                  [otherSide, otherSideOf(row)],
                  [t('newsroom.status'), renderStatus(statusOf(row))],
                  row.reason !== '' && [t('newsroom.submission.reason'), row.reason],
                ]}
              />
              {isReceived && row.state === 'PENDING' && <DecisionForm organisationId={organisationId} submission={row} />}
              <PublishedArticle articleId={row.articleId} />
            </>
          )
          return { title: t('newsroom.tab.submissions'), wide: true, body }
        },
      }}
    />
  )
}

function DecisionForm({ organisationId, submission }: { organisationId: string; submission: Row }) {
  const t = useT()
  const toast = useToast()
  const action = useAction(decideSubmission)
  const channels = useOperation(listOwnChannels, { params: { organisationId } }).data?.items.filter(({ isHidden }) => !isHidden) ?? []
  const draft = useDraft(`submission.${submission.id}`, { state: 'ACCEPTED', channelId: submission.channel.id, reason: '' })
  const accepts = draft.value.state === 'ACCEPTED'
  return (
    <Form
      label={t('newsroom.submission.decision')}
      draft={draft}
      fields={{
        state: {
          type: 'one of',
          label: t('newsroom.submission.decision'),
          ...optionsFrom([
            ['ACCEPTED', t('newsroom.submission.accept')],
            ['DECLINED', t('newsroom.submission.decline')],
          ]),
        },
        channelId: accepts && {
          type: 'one of',
          label: t('newsroom.field.channelId'),
          ...optionsFrom(channels.map(({ id, name }) => [id, t(name)])),
        },
        reason: !accepts && { type: 'text', label: t('newsroom.submission.reason'), longest: 200 },
      }}
      action={action}
      submitLabel={t(accepts ? 'newsroom.submission.accept' : 'newsroom.submission.decline')}
      onSend={({ channelId, reason }) =>
        action.run({
          params: { organisationId, submissionId: submission.id },
          body: accepts ? { state: 'ACCEPTED', channelId } : { state: 'DECLINED', reason },
        })
      }
      onDone={({ state }) => toast(t(submissionStates.words[state]))}
    />
  )
}
