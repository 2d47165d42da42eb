/** The articles in the organisation's channels: its own and those accepted from subordinates. */
import { Button } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import { builtInChannels } from '#contract/media/news'
import { deletePlacement, listOwnChannels, listPlacements, type Placement, putPlacement, putSubmission } from '#contract/media/newsEditing'
import { newId } from '../../../shared/device.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation, usePagedOperation } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useToast } from '../../ui/toast.tsx'
import { PublishedArticle } from './PublishedArticle.tsx'
import { RecallForm } from './RecallForm.tsx'
import { useChannelFilter } from './useChannelFilter.ts'

type Row = z.output<typeof Placement>
type Params = { organisationId: string; articleId: string }

export function PublishedList({ organisationId }: { organisationId: string }) {
  const t = useT()
  const filters = useFilters({ q: { type: 'text', label: t('newsroom.searchTitles') }, channelId: useChannelFilter(organisationId) })
  const request = usePagedOperation(listPlacements, { params: { organisationId }, query: filters.chosen })
  return (
    <ListPage
      label={t('newsroom.tab.published')}
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'newsroom.noMatch' : 'newsroom.noPublished')}
      idOf={({ id }) => id}
      columns={[
        {
          key: 'title',
          title: t('newsroom.field.title'),
          isBold: true,
          cell: ({ title }) => title,
          tags: ({ isLead, isPinned }) => [isLead && t('newsroom.lead.tag'), isPinned && t('newsroom.pin.tag')],
        },
        { key: 'channel', title: t('newsroom.field.channelId'), cell: ({ channel }) => t(channel.name) },
        { key: 'from', title: t('newsroom.publisher'), cell: ({ organisationName }) => placeName(organisationName), hideWhenNarrow: true },
        { key: 'published', title: t('newsroom.publishedAt'), cell: ({ publishedAt }) => dateTimeText(publishedAt) },
      ]}
      panes={{
        article(articleId) {
          const row = request.data?.items.find(({ id }) => id === articleId)
          return (
            row && { title: t('newsroom.article'), wide: true, body: <PlacementPane params={{ organisationId, articleId }} row={row} /> }
          )
        },
      }}
    />
  )
}

function PlacementPane({ params, row }: { params: Params; row: Row }) {
  const t = useT()
  const [form, setForm] = useState<'correct' | 'recall' | 'offer' | 'remove'>()
  const [placing, removing] = [useAction(putPlacement), useAction(deletePlacement)]
  const superiors = useOperation(listOwnChannels, { params: { organisationId: params.organisationId } }).data?.superiors ?? []
  const { isLead, isPinned, isOwn, isPublic } = row
  const place = (body: Partial<Pick<Row, 'isLead' | 'isPinned'>>) => void placing.run({ params, body }).catch(() => {})
  const close = () => setForm(undefined)
  const forms = isOwn
    ? ([...(isPublic && superiors.length > 0 ? ['offer' as const] : []), 'correct', 'recall'] as const)
    : (['remove'] as const)
  return (
    <>
      {form === undefined && (
        <div className="buttons">
          <Button disabled={placing.busy} onClick={() => place({ isLead: !isLead })}>
            {t(isLead ? 'newsroom.lead.off' : 'newsroom.lead.on')}
          </Button>
          <Button disabled={placing.busy} onClick={() => place({ isPinned: !isPinned })}>
            {t(isPinned ? 'newsroom.pin.off' : 'newsroom.pin.on')}
          </Button>
          {forms.map((each) => (
            <Button key={each} onClick={() => setForm(each)}>
              {t(`newsroom.${each}.button`)}
            </Button>
          ))}
        </div>
      )}
      {(form === 'correct' || form === 'recall') && <RecallForm params={params} purpose={form} onClose={close} />}
      {form === 'offer' && <OfferForm params={params} superiors={superiors} channelId={row.channel.id} onClose={close} />}
      {form === 'remove' && (
        <ConfirmPanel
          label={t('newsroom.remove.button')}
          submitLabel={t('newsroom.remove.button')}
          cancelLabel={t('console.cancel')}
          busy={removing.busy}
          onConfirm={() => void removing.run({ params }).catch(() => {})}
          onCancel={close}
        >
          <p>{t('newsroom.remove.effect')}</p>
        </ConfirmPanel>
      )}
      <FormError problem={placing.problem ?? removing.problem} />
      <PublishedArticle articleId={params.articleId} />
    </>
  )
}

interface OfferFormProps {
  params: Params
  superiors: z.output<typeof listOwnChannels.returns>['superiors']
  /** The article's own channel, proposed if it is a built-in one. */
  channelId: string
  onClose: () => void
}

/** Submits an article to a superior's channel. */
function OfferForm({ params: { organisationId, articleId }, superiors, channelId, onClose }: OfferFormProps) {
  const t = useT()
  const toast = useToast()
  const action = useAction(putSubmission)
  const [submissionId] = useState(newId)
  const proposed = channelId in builtInChannels.words ? channelId : 'NEWS'
  const draft = useDraft(`offer.${articleId}`, { superiorId: superiors[0]?.id ?? '', channelId: proposed })
  const channels = superiors.find(({ id }) => id === draft.value.superiorId)?.channels ?? []
  return (
    <Form
      label={t('newsroom.offer.button')}
      draft={draft}
      fields={{
        superiorId: {
          type: 'one of',
          label: t('newsroom.offer.to'),
          ...optionsFrom(superiors.map(({ id, name }) => [id, name])),
          also: () => ({ channelId: proposed }),
        },
        channelId: { type: 'one of', label: t('newsroom.field.channelId'), ...optionsFrom(channels.map(({ id, name }) => [id, t(name)])) },
      }}
      action={action}
      submitLabel={t('newsroom.offer.confirm')}
      onSend={(values) => action.run({ params: { organisationId, submissionId }, body: { articleId, ...values } })}
      onDone={({ toName }) => {
        toast(t('newsroom.offer.done', { name: toName }))
        onClose()
      }}
      onLeave={onClose}
    />
  )
}
