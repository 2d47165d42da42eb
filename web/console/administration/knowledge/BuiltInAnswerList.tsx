/** 内置问答: the search box's own answers, which the top organisation reviews and confirms. */
import { Button, Popconfirm } from 'antd'
import type { ReactElement } from 'react'
import { listBuiltInAnswers, putAnswerConfirmations } from '#contract/administration/knowledge'
import type { ReturnsOf } from '#contract/operation'
import { containsText } from '#search'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { Citation } from '../../../shared/portal/search/AnswerCard.tsx'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'

type Answer = ReturnsOf<typeof listBuiltInAnswers>['items'][number]

const stateOf = ({ confirmation }: Answer) => (confirmation === null ? 'unconfirmed' : 'confirmed')

export function BuiltInAnswerList({ tabs }: { tabs: ReactElement }): ReactElement {
  const t = useT()
  const isTop = useSession().post?.atTop === true
  const request = useOperation(listBuiltInAnswers, {})
  const filters = useFilters({
    words: { type: 'text', label: t('knowledge.builtIn.search') },
    state: {
      type: 'one of',
      label: t('knowledge.state'),
      usual: 'unconfirmed',
      options: ['unconfirmed', 'confirmed'],
      nameOf: (state) => t(state === 'confirmed' ? 'knowledge.builtIn.confirmed' : 'knowledge.builtIn.unconfirmed'),
    },
  })
  const { words = '', state } = filters.chosen
  const items = request.data?.items.filter(
    (answer) => stateOf(answer) === state && containsText(`${t(answer.topic)} ${t(answer.title)} ${t(answer.source)}`, words),
  )
  return (
    <ListPage
      above={tabs}
      label={t('knowledge.views.builtIn')}
      filters={filters}
      note={t(isTop ? 'knowledge.builtIn.note' : 'knowledge.builtIn.byTop')}
      empty={t('knowledge.empty')}
      request={{ ...request, data: items && { items } }}
      renderActions={() => isTop && state === 'unconfirmed' && items !== undefined && items.length > 0 && <ConfirmListed answers={items} />}
      idOf={({ answerId }) => answerId}
      columns={[
        {
          key: 'title',
          title: t('knowledge.title.ANSWER'),
          namesRow: true,
          cell: ({ title }) => t(title),
          exportAs: {
            [t('knowledge.title.ANSWER')]: ({ title }) => t(title),
            [t('knowledge.reply')]: ({ text }) => t(text),
          },
        },
        { key: 'topic', title: t('knowledge.builtIn.topic'), hideWhenNarrow: true, cell: ({ topic }) => t(topic) },
        { key: 'source', title: t('appSearch.rule'), hideWhenNarrow: true, cell: ({ source }) => t(source) },
        {
          key: 'state',
          title: t('knowledge.state'),
          cell: (answer) => t(`knowledge.builtIn.${stateOf(answer)}`),
          tone: (answer) => (answer.confirmation ? 'ok' : 'wait'),
        },
      ]}
      panes={{
        answer(id) {
          const answer = request.data?.items.find(({ answerId }) => answerId === id)
          return answer && { title: t(answer.title), body: <AnswerReview answer={answer} mayConfirm={isTop} /> }
        },
      }}
    />
  )
}

function useConfirm() {
  const action = useAction(putAnswerConfirmations)
  function put(answers: readonly Answer[], isConfirmed: boolean): void {
    void action.run({ body: { answers: answers.map(({ answerId, version }) => ({ answerId, version })), isConfirmed } }).catch(() => {})
  }
  return { action, put }
}

function AnswerReview({ answer, mayConfirm }: { answer: Answer; mayConfirm: boolean }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { action, put } = useConfirm()
  const { text, source, isUnverified, confirmation } = answer
  return (
    <>
      <p>{t(text)}</p>
      <Citation source={t(source)} isUnverified={isUnverified} isUnconfirmed={confirmation === null} />
      {confirmation && (
        <p>{t('knowledge.builtIn.confirmedBy', { name: confirmation.byName, day: formatDate(confirmation.confirmedAt, language) })}</p>
      )}
      {mayConfirm && (
        <Button type={confirmation ? 'default' : 'primary'} loading={action.busy} onClick={() => put([answer], confirmation === null)}>
          {t(confirmation ? 'knowledge.builtIn.takeBack' : 'knowledge.builtIn.confirm')}
        </Button>
      )}
      <FormError problem={action.problem} />
    </>
  )
}

function ConfirmListed({ answers }: { answers: readonly Answer[] }): ReactElement {
  const t = useT()
  const { action, put } = useConfirm()
  return (
    <>
      <FormError problem={action.problem} />
      <Popconfirm title={t('knowledge.builtIn.confirmListedQuestion', { total: answers.length })} onConfirm={() => put(answers, true)}>
        <Button loading={action.busy}>{t('knowledge.builtIn.confirmListed')}</Button>
      </Popconfirm>
    </>
  )
}
