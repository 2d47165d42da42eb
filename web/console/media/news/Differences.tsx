/** Shows what changed between two versions of an article. Removed text is struck through and added text is underlined. */
import { useMemo } from 'react'
import { documentAssetIds, documentFiles } from '#contract/media/document'
import { audiences, listOwnChannels } from '#contract/media/newsEditing'
import { same } from '#contract/portal/merge'
import { formatDate, formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { compareDocuments, compareTexts, type TextPart } from './compareDocuments.ts'
import type { Content } from './editor/draftSession.ts'
import './news.css'

const textFields = ['title', 'summary', 'source', 'correctionNote'] as const
const choiceFields = ['channelId', 'audience', 'publishAt', 'expiresOn'] as const

const referencesOf = ({ document }: Content) => [documentFiles(document).map(({ fileId }) => fileId), documentAssetIds(document)]

export function Differences({ organisationId, before, after }: { organisationId: string; before: Content; after: Content }) {
  const t = useT()
  const labelsOf = useChoiceLabels(organisationId)
  const passages = useMemo(() => compareDocuments(before.document, after.document), [before.document, after.document])
  if (same(before, after)) return <p className="quiet">{t('newsroom.diff.none')}</p>
  const isChanged = (field: keyof Content) => !same(before[field], after[field])
  const changedFields = [
    ...textFields.filter(isChanged).map((field) => ({ field, parts: compareTexts(before[field], after[field]) })),
    ...choiceFields.filter(isChanged).map((field) => ({
      field,
      parts: [
        { value: labelsOf(before)[field], removed: true },
        { value: labelsOf(after)[field], added: true },
      ],
    })),
  ]
  return (
    <div className="stack differences">
      <p className="quiet">
        <del>{t('newsroom.diff.removed')}</del> <ins>{t('newsroom.diff.added')}</ins>
      </p>
      {changedFields.map(({ field, parts }) => (
        <p key={field}>
          <b>{t(`newsroom.field.${field}`)}</b> <Parts parts={parts} />
        </p>
      ))}
      {(['coverFileId', 'audienceId'] as const).filter(isChanged).map((field) => (
        <p key={field}>
          <b>{t(`newsroom.field.${field}`)}</b> <ins>{t('newsroom.diff.changed')}</ins>
        </p>
      ))}
      {!same(referencesOf(before), referencesOf(after)) && <p className="note">{t('newsroom.diff.files')}</p>}
      {passages.map((passage, index) =>
        'parts' in passage ? (
          <p key={index} className="prose">
            {!passage.parts.some(({ added, removed }) => added || removed) && <span className="tag">{t('newsroom.diff.format')}</span>}{' '}
            <Parts parts={passage.parts} />
          </p>
        ) : (
          <p key={index} className="quiet">
            {t('newsroom.diff.unchanged', { count: passage.unchangedBlocks })}
          </p>
        ),
      )}
    </div>
  )
}

const Parts = ({ parts }: { parts: readonly TextPart[] }) =>
  parts.map(({ value, added, removed }, index) =>
    added ? <ins key={index}>{value}</ins> : removed ? <del key={index}>{value}</del> : value,
  )

/** Returns a function that words an article's channel, audience and dates. */
function useChoiceLabels(organisationId: string): (content: Content) => Record<(typeof choiceFields)[number], string> {
  const t = useT()
  const language = useLanguage()
  const channels = useOperation(listOwnChannels, { params: { organisationId } }).data?.items
  return ({ channelId, audience, publishAt, expiresOn }) => ({
    channelId: t(channels?.find(({ id }) => id === channelId)?.name ?? 'newsroom.diff.unset'),
    audience: t(audiences.words[audience]),
    publishAt: publishAt === null ? t('newsroom.diff.unset') : formatDateTime(publishAt, language),
    expiresOn: expiresOn === null ? t('newsroom.diff.unset') : formatDate(expiresOn, language),
  })
}
