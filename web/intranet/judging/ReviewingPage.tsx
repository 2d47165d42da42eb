/** Reviewer's page (我的评审): anonymised applications, each with this reviewer's verdict. */
import { Button } from 'antd'
import { declareTies, listMyReviews, putVerdict, reviewerVerdicts } from '#contract/intranet/judging'
import type { ReturnsOf } from '#contract/operation'
import { useDraft } from '../../shared/form/draft.ts'
import { Form } from '../../console/ui/field/Form.tsx'
import { DescriptionList } from '../../console/ui/list/DescriptionList.tsx'
import { ListPage } from '../../console/ui/list/ListPage.tsx'
import type { ListColumn } from '../../console/ui/list/DataTable.tsx'
import { useLocalize, useT } from '../../shared/i18n.ts'
import { useAction, useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { ReleasedPages } from './ReleasedPages.tsx'

type MyReviews = ReturnsOf<typeof listMyReviews>

interface ReviewerFormProps {
  organisationId: string
  onDone: () => void
}

export function ReviewingPage() {
  const t = useT()
  const localize = useLocalize()
  const columns = useColumns()
  const organisationId = useSession().post?.organisationId ?? ''
  const request = useOperation(listMyReviews, { params: { organisationId } })
  const { items = [], declared, declaredVersion = 0 } = request.data ?? {}
  return (
    <ListPage
      label={t('judging.mine')}
      note={t('judging.alone')}
      request={request}
      empty={t(declared === null ? 'judging.declareFirst' : 'judging.nothing')}
      idOf={({ id }) => id}
      renderActions={(open) => <Button onClick={() => open('ties', 'mine')}>{t('judging.declare')}</Button>}
      columns={columns}
      panes={{
        review(id, open) {
          const seat = items.find((each) => each.id === id)
          const next = items.find((each) => each.id !== id && each.verdict === null)
          const onDone = () => open(next && 'review', next?.id)
          return (
            seat && {
              title: localize(seat.track),
              wide: true,
              body: <ReviewForm organisationId={organisationId} seat={seat} onDone={onDone} />,
            }
          )
        },
        ties: (_mine, open) =>
          declared !== undefined && {
            title: t('judging.declare'),
            body: (
              <DeclareTiesForm
                organisationId={organisationId}
                declared={declared}
                declaredVersion={declaredVersion}
                onDone={() => open()}
              />
            ),
          },
      }}
    />
  )
}

function ReviewForm({ organisationId, seat, onDone }: ReviewerFormProps & { seat: MyReviews['items'][number] }) {
  const t = useT()
  const saving = useAction(putVerdict)
  const draft = useDraft(`review.${seat.id}`, { verdict: seat.verdict ?? ('' as const), opinion: seat.opinion, version: seat.version })
  const isRecusing = draft.value.verdict === 'ASIDE'
  return (
    <>
      <DescriptionList
        facts={[
          [t('judging.work'), seat.text],
          [t('judging.papers'), t('judging.papersOutside')],
        ]}
      />
      {seat.pageIds.length > 0 && <ReleasedPages key={seat.id} organisationId={organisationId} seatId={seat.id} pageIds={seat.pageIds} />}
      <Form
        label={t('judging.handIn')}
        submitLabel={t('judging.handIn')}
        draft={draft}
        fields={{
          verdict: {
            type: 'one of',
            label: t('judging.verdict'),
            hint: t('judging.asideHint'),
            none: t('judging.open'),
            options: reviewerVerdicts,
            wide: true,
          },
          opinion: !isRecusing && { type: 'text', label: t('judging.opinion'), longest: 2000, lines: 4, wide: true },
        }}
        ready={draft.value.verdict !== ''}
        sure={isRecusing && t('judging.asideSure')}
        action={saving}
        onSend={({ verdict, opinion, version }) =>
          saving.run({
            params: { organisationId, seatId: seat.id },
            body: { verdict: verdict || 'ASIDE', opinion: isRecusing ? '' : opinion, version },
          })
        }
        onDone={onDone}
      />
    </>
  )
}

function DeclareTiesForm({
  organisationId,
  declared,
  declaredVersion,
  onDone,
}: ReviewerFormProps & Pick<MyReviews, 'declared' | 'declaredVersion'>) {
  const t = useT()
  const declaring = useAction(declareTies)
  const draft = useDraft(`ties.${organisationId}`, { unit: '', ties: '', ...declared, version: declaredVersion })
  return (
    <Form
      label={t('judging.declare')}
      submitLabel={t('judging.save')}
      draft={draft}
      fields={{
        unit: { type: 'text', label: t('judging.unit'), longest: 100, wide: true },
        ties: { type: 'text', label: t('judging.ties'), hint: t('judging.tiesHint'), longest: 1000, lines: 3, wide: true },
      }}
      action={declaring}
      onSend={(body) => declaring.run({ params: { organisationId }, body })}
      onDone={onDone}
    />
  )
}

function useColumns(): ListColumn<MyReviews['items'][number]>[] {
  const t = useT()
  const localize = useLocalize()
  return [
    {
      key: 'text',
      title: t('judging.work'),
      isBold: true,
      cell: ({ text }) => (text.length > 14 ? `${text.slice(0, 14)}…` : text),
      value: ({ text }) => text,
    },
    { key: 'track', title: t('judging.track'), cell: ({ track }) => localize(track), hideWhenNarrow: true },
    {
      key: 'verdict',
      title: t('judging.verdict'),
      cell: ({ verdict }) => t(verdict === null ? 'judging.waited' : reviewerVerdicts.words[verdict]),
      tone: ({ verdict }) => (verdict === null ? 'accent' : 'ok'),
    },
    { key: 'due', title: t('judging.due'), cell: ({ dueOn }) => dueOn, hideWhenNarrow: true },
  ]
}
