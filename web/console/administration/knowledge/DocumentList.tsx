/** The list of documents or local answers, with the reading pane. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import {
  getKnowledgeDocument,
  knowledgeAudiences,
  type KnowledgeDocument,
  knowledgeKinds,
  type KnowledgeRow,
  knowledgeStates,
  listKnowledgeDocuments,
  putKnowledgeWithdrawal,
} from '#contract/administration/knowledge'
import { DocumentView } from '../../../shared/administration/knowledge/DocumentView.tsx'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { newIdFor } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'
import { usePermission } from '../../ui/permissions.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { DocumentForm } from './DocumentForm.tsx'

const stateTones = { IN_FORCE: 'ok', FUTURE: 'wait', EXPIRED: 'calm', WITHDRAWN: 'calm' } as const

export function DocumentList({ kind, tabs }: { kind: KnowledgeRow['kind']; tabs: ReactElement }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const may = usePermission()
  const filters = useFilters({
    q: { type: 'text', label: t('knowledge.search') },
    state: { type: 'one of', label: t('knowledge.state'), none: t('knowledge.allStates'), options: knowledgeStates },
  })
  const request = useList(listKnowledgeDocuments, { query: { ...filters.chosen, kind } })
  const create = t(`knowledge.create.${kind}`)
  return (
    <ListPage<KnowledgeRow, 'open' | 'new' | 'article'>
      above={tabs}
      label={t(knowledgeKinds.words[kind])}
      empty={t('knowledge.empty')}
      request={request}
      filters={filters}
      idOf={(row) => row.id}
      adds={may('keep:register') && { words: create, newId: () => newIdFor(`knowledgeDocument.${kind}`) }}
      columns={[
        { key: 'title', title: t(`knowledge.title.${kind}`), namesRow: true, cell: (row) => row.title },
        ...(kind === 'ANSWER'
          ? []
          : [{ key: 'documentNo', title: t('knowledge.documentNo'), hideWhenNarrow: true, cell: (row: KnowledgeRow) => row.documentNo }]),
        { key: 'issuer', title: t('knowledge.issuer'), hideWhenNarrow: true, cell: (row) => row.issuerName },
        { key: 'audience', title: t('knowledge.audience'), hideWhenNarrow: true, cell: (row) => t(knowledgeAudiences.words[row.audience]) },
        {
          key: 'effectiveFrom',
          title: t('knowledge.effectiveFrom'),
          hideWhenNarrow: true,
          cell: (row) => formatDate(row.effectiveFrom, language),
        },
        {
          key: 'state',
          title: t('knowledge.state'),
          cell: ({ state }) => t(knowledgeStates.words[state]),
          tone: ({ state }) => stateTones[state],
        },
      ]}
      panes={{
        open: (id) => ({ title: t('knowledge.name'), wide: true, body: <DocumentPane documentId={id} /> }),
        new: (id, open) => ({
          title: create,
          wide: true,
          body: <DocumentForm id={id} kind={kind} onDone={() => open('open', id)} onLeave={() => open()} />,
        }),
        // Listed so that opening another document clears this parameter.
        article: () => undefined,
      }}
    />
  )
}

function DocumentPane(params: { documentId: string }): ReactElement {
  const request = useOperation(getKnowledgeDocument, { params })
  return <QueryBoundary request={request}>{(document) => <DocumentDetail document={document} />}</QueryBoundary>
}

function DocumentDetail({ document }: { document: KnowledgeDocument }): ReactElement {
  const t = useT()
  const [isEditing, setEditing] = useState(false)
  const { run, busy, problem } = useAction(putKnowledgeWithdrawal)
  const { id, kind, title, state, canEdit } = document
  const close = (): void => setEditing(false)
  if (isEditing) return <DocumentForm id={id} kind={kind} saved={document} onDone={close} onLeave={close} />
  return (
    <article>
      <h3>{title}</h3>
      {canEdit && (
        <div className="buttons">
          <Button onClick={() => setEditing(true)}>{t('knowledge.edit')}</Button>
          <Button
            disabled={busy}
            onClick={() => void run({ params: { documentId: id }, body: { isWithdrawn: state !== 'WITHDRAWN' } }).catch(() => {})}
          >
            {t(state === 'WITHDRAWN' ? 'knowledge.restore' : 'knowledge.withdraw')}
          </Button>
        </div>
      )}
      <FormError problem={problem} />
      <DocumentView document={document} />
    </article>
  )
}
