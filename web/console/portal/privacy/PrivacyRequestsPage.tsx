/** 个人信息申请: the privacy requests that the user's organisation answers. */
import { Descriptions } from 'antd'
import type { ReactElement } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { answerPrivacyRequest, listPrivacyRequests, privacyRequestKinds, privacyRequestStates } from '#contract/portal/privacy'
import { formatDate } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { OutcomeView, useRequestFacts } from '../../../shared/portal/privacy/RequestView.tsx'
import { useAction } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'

const tones = { OPEN: 'wait', DONE: 'ok', REFUSED: 'calm', CANCELLED: 'calm' } as const
const results = ['DONE', 'REFUSED'] as const

export function PrivacyRequestsPage(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const list = useList(listPrivacyRequests, { query: {} })
  function requestPane(id: string) {
    const request = list.data?.items.find((item) => item.id === id)
    return (
      request && {
        title: t(privacyRequestKinds.words[request.kind]),
        body: <RequestPane key={id} request={request} />,
      }
    )
  }
  return (
    <ListPage
      label={t('privacy.requests')}
      empty={t('privacy.empty')}
      request={list}
      idOf={(row) => row.id}
      columns={[
        { key: 'applicantName', title: t('privacy.applicant'), namesRow: true, cell: (row) => row.applicantName },
        { key: 'kind', title: t('privacy.kind'), cell: (row) => t(privacyRequestKinds.words[row.kind]) },
        { key: 'office', title: t('privacy.office'), hideWhenNarrow: true, cell: (row) => placeName(row.officeName) },
        { key: 'dueOn', title: t('privacy.dueOn'), hideWhenNarrow: true, cell: (row) => formatDate(row.dueOn, language) },
        {
          key: 'state',
          title: t('privacy.state'),
          cell: ({ state, isOverdue }) => (isOverdue ? t('privacy.overdue') : t(privacyRequestStates.words[state])),
          tone: ({ state, isOverdue }) => (isOverdue ? 'late' : tones[state]),
        },
      ]}
      panes={{ request: requestPane }}
    />
  )
}

type HandledRequest = ReturnsOf<typeof listPrivacyRequests>['items'][number]

function RequestPane({ request }: { request: HandledRequest }): ReactElement {
  const t = useT()
  const { phone } = request
  const facts = useRequestFacts(request)
  const items = [
    { label: t('privacy.applicant'), children: request.applicantName },
    ...(phone === null ? [] : [{ label: t('privacy.phone'), children: phone }]),
    ...facts.map(([label, children]) => ({ label, children })),
  ]
  return (
    <>
      <Descriptions column={1} size="small" items={items} />
      <OutcomeView request={request} />
      {request.state === 'OPEN' && <AnswerForm request={request} />}
    </>
  )
}

function AnswerForm({ request: { id, kind, outcome, applicantName, takesName } }: { request: HandledRequest }): ReactElement {
  const t = useT()
  const action = useAction(answerPrivacyRequest)
  const draft = useDraft<{ state: (typeof results)[number]; reply: string; correctedName: string }>(`privacyAnswer.${id}`, {
    state: 'DONE',
    reply: '',
    correctedName: '',
  })
  const isGranted = draft.value.state === 'DONE'
  const corrects = isGranted && takesName
  const erases = isGranted && outcome !== null
  return (
    <Form
      draft={draft}
      fields={{
        state: {
          type: 'one of',
          label: t('privacy.result'),
          ...optionsFrom(results.map((result) => [result, t(`privacy.results.${result}`)] as const)),
        },
        correctedName: corrects && { type: 'text', label: t('privacy.correctedName'), longest: 60 },
        reply: { type: 'text', label: t('privacy.reply'), longest: 1000, lines: 3, wide: true },
      }}
      action={action}
      follows={[isGranted && t(`privacy.instructions.${kind}`)]}
      danger={erases}
      sure={erases && t('privacy.sure', { name: applicantName, kind: t(privacyRequestKinds.words[kind]) })}
      onSend={({ correctedName, ...answer }) =>
        action.run({ params: { requestId: id }, body: corrects && correctedName ? { ...answer, correctedName } : answer })
      }
      submitLabel={t('privacy.send')}
    />
  )
}
