/** Imports or edits a document, with a preview of its articles, or writes a local answer. */
import { Alert } from 'antd'
import type { ReactElement } from 'react'
import {
  knowledgeAudiences,
  type KnowledgeDocument,
  knowledgeLimits,
  type KnowledgeWarning,
  knowledgeWarnings,
  previewKnowledgeFile,
  putKnowledgeDocument,
} from '#contract/administration/knowledge'
import { Articles } from '../../../shared/administration/knowledge/DocumentView.tsx'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { FileButton } from '../../ui/field/FileButton.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useToday } from '../../ui/field/today.ts'

interface DocumentFormProps extends Pick<KnowledgeDocument, 'id' | 'kind'> {
  saved?: KnowledgeDocument
  onDone: () => void
  onLeave: () => void
}

export function DocumentForm({ id, kind, saved, onDone, onLeave }: DocumentFormProps): ReactElement {
  const t = useT()
  const today = useToday()
  const action = useAction(putKnowledgeDocument)
  const preview = useAction(previewKnowledgeFile)
  const isAnswer = kind === 'ANSWER'
  const draft = useDraft(`knowledgeDocument.${id}`, {
    title: saved?.title ?? '',
    documentNo: saved?.documentNo ?? '',
    audience: saved?.audience ?? 'MEMBERS',
    effectiveFrom: saved?.effectiveFrom ?? (isAnswer ? today : ''),
    effectiveUntil: saved?.effectiveUntil ?? null,
    version: saved?.version,
    articles: isAnswer ? [] : (saved?.articles ?? []),
    text: isAnswer ? (saved?.articles[0]?.text ?? '') : '',
    unreadParts: 0,
    warnings: [] as KnowledgeWarning[],
  })
  const { articles, text, unreadParts, warnings, ...details } = draft.value
  const isResolved = (warning: KnowledgeWarning): boolean =>
    (warning === 'START_UNREAD' && details.effectiveFrom !== '') || (warning === 'EXPIRY_UNREAD' && details.effectiveUntil !== null)
  const openWarnings = warnings.filter((warning) => !isResolved(warning))

  /** Gives the number of articles, and the first few that differ from the text that the user started from. */
  function formatArticles(list: typeof articles): string {
    const known = new Set(draft.base?.articles.map((article) => article.text))
    const changed = list.filter((article) => !known.has(article.text)).slice(0, 3)
    return [
      t('knowledge.preview', { total: list.length }),
      ...changed.map((article) => `${article.label} ${article.text.slice(0, 100)}`),
    ].join('\n')
  }

  async function readFile(file: File): Promise<void> {
    const found = await preview.run({ body: file })
    draft.change({
      ...found,
      title: found.title || details.title || file.name.replace(/\.\w+$/, ''),
      documentNo: found.documentNo || details.documentNo,
      effectiveFrom: found.effectiveFrom ?? '',
    })
  }

  return (
    <>
      {!isAnswer && (
        <div>
          <FileButton
            accept=".docx,.doc,.wps,.rtf,.pdf,.txt"
            loading={preview.busy}
            onFiles={([file]) => void readFile(file).catch(() => {})}
          >
            {t(articles.length === 0 ? 'knowledge.chooseFile' : 'knowledge.replaceFile')}
          </FileButton>
          <p className="quiet">{t('knowledge.fileHint', knowledgeLimits)}</p>
          <FormError problem={preview.problem} />
        </div>
      )}
      <Form
        draft={draft}
        fields={{
          title: { type: 'text', label: t(`knowledge.title.${kind}`), longest: knowledgeLimits.title, wide: true },
          text: isAnswer && { type: 'text', label: t('knowledge.reply'), longest: knowledgeLimits.text, lines: 5, wide: true },
          documentNo: !isAnswer && { type: 'text', label: t('knowledge.optionalDocumentNo'), longest: knowledgeLimits.documentNo },
          audience: { type: 'one of', label: t('knowledge.audience'), options: knowledgeAudiences },
          effectiveFrom: { type: 'day', label: t('knowledge.effectiveFrom'), needed: true },
          effectiveUntil: { type: 'day', label: t('knowledge.effectiveUntil') },
        }}
        ready={isAnswer ? text.trim() !== '' : articles.length > 0 && details.effectiveFrom !== '' && !preview.busy}
        sure={openWarnings.includes('EXPIRY_UNREAD') && t('knowledge.confirmNoExpiry')}
        conflictLabels={{ articles: { label: t('knowledge.articles'), format: formatArticles } }}
        action={action}
        onSend={() =>
          action.run({ params: { documentId: id }, body: { ...details, kind, articles: isAnswer ? [{ label: '', text }] : articles } })
        }
        submitLabel={t('knowledge.save')}
        onDone={onDone}
        onLeave={onLeave}
      >
        {openWarnings.map((warning) => (
          <Alert key={warning} type="warning" showIcon title={t(knowledgeWarnings.words[warning])} />
        ))}
        {unreadParts > 0 && <Alert type="warning" showIcon title={t('knowledge.unread', { total: unreadParts })} />}
        {!isAnswer && articles.length > 0 && (
          <section className="inset">
            <h3>{t('knowledge.preview', { total: articles.length })}</h3>
            <Articles articles={articles} />
          </section>
        )}
      </Form>
    </>
  )
}
