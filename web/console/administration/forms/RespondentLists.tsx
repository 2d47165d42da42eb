/** The forms that the user can fill in, and their replies. */
import type { ReactElement } from 'react'
import { listMyForms, listMyReplies } from '#contract/administration/forms'
import { fillableKey, getFillState } from '../../../shared/administration/forms/forms.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'
import { dateText, dateTimeText } from '../../ui/dates.ts'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { statusCell } from '../../ui/list/renderCell.tsx'
import { periodColumns } from './periodColumns.ts'
import { FillPane, ReplyPane } from './ReplyPanes.tsx'
import { describeReplyState } from './statuses.ts'

const tones = { due: 'wait', open: 'accent', sent: 'ok' } as const

export function FillableForms(): ReactElement {
  const t = useT()
  const request = useOperation(listMyForms, {})
  return (
    <ListPage
      label={t('officeForms.views.fill')}
      request={request}
      empty={t('officeForms.noForms')}
      idOf={fillableKey}
      columns={[
        { key: 'title', title: t('formDesigner.title'), isBold: true, cell: ({ design }) => design.title },
        {
          key: 'state',
          title: t('formDesigner.state'),
          cell: (form) => t(`officeForms.states.${getFillState(form)}`),
          tone: (form) => tones[getFillState(form)],
        },
        { key: 'owner', title: t('formDesigner.owner'), hideWhenNarrow: true, cell: ({ ownerName }) => placeName(ownerName) },
        { key: 'unit', title: t('formDesigner.unit'), cell: ({ organisationName }) => placeName(organisationName ?? '—') },
        { key: 'due', title: t('formDesigner.closesOn'), cell: ({ dueOn, closesOn }) => dateText(dueOn ?? closesOn) },
      ]}
      panes={{
        fill(key) {
          const [formId = '', organisationId] = key.split('_')
          const title = request.data?.items.find(({ id }) => id === formId)?.design.title ?? t('officeForms.title')
          return { title, wide: true, body: <FillPane formId={formId} organisationId={organisationId || undefined} /> }
        },
      }}
    />
  )
}

export function SentReplies(): ReactElement {
  const t = useT()
  const request = usePagedOperation(listMyReplies, {})
  return (
    <ListPage
      label={t('officeForms.views.sent')}
      request={request}
      empty={t('officeForms.noReplies')}
      idOf={({ id }) => id}
      columns={[
        { key: 'title', title: t('formDesigner.title'), isBold: true, cell: ({ title }) => title },
        ...periodColumns(request.data?.items),
        { key: 'state', title: t('formDesigner.state'), ...statusCell(describeReplyState) },
        { key: 'sender', title: t('formDesigner.sender'), hideWhenNarrow: true, cell: ({ senderName }) => senderName },
        { key: 'unit', title: t('formDesigner.unit'), cell: ({ organisationName }) => placeName(organisationName ?? '—') },
        { key: 'at', title: t('formDesigner.submittedAt'), cell: ({ submittedAt }) => dateTimeText(submittedAt) },
      ]}
      panes={{ reply: (id) => ({ title: t('officeForms.reply'), wide: true, body: <ReplyPane replyId={id} /> }) }}
    />
  )
}
