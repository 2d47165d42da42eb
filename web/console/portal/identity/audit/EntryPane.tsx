import { Button } from 'antd'
import { getEntry } from '#contract/portal/audit'
import { formatDate, formatTimestamp } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import type { UrlState } from '../../../ui/urls.ts'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'

interface EntryPaneProps {
  transaction: string
  entryId: string
  /** Filters the list to the same person, subject or operation. */
  onNarrow: UrlState['set']
}

/** Shows one audit entry: the action, the actor, the actor's post with its dates, and the subject. */
export function EntryPane({ transaction, entryId, onNarrow }: EntryPaneProps) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const request = useOperation(getEntry, { params: { transaction, entryId } })
  return (
    <QueryBoundary request={request}>
      {(entry) => (
        <>
          <p className="member-name">
            <b>{localize(entry.what)}</b>
          </p>
          <DescriptionList
            facts={[
              [t('console.looked.at'), formatTimestamp(entry.at)],
              [t('console.looked.who'), entry.actorName],
              [t('console.looked.post'), entry.roleName === null ? '' : localize(entry.roleName)],
              [t('console.audit.organisation'), entry.organisationName],
              entry.post !== null && [
                t('console.audit.held'),
                entry.post.until === null
                  ? t('console.audit.since', { day: formatDate(entry.post.from, language) })
                  : `${formatDate(entry.post.from, language)} – ${formatDate(entry.post.until, language)}`,
              ],
              entry.post !== null && [t('console.audit.grantedBy'), entry.post.grantedByName],
              [t('console.looked.purpose'), entry.purpose],
              [t('console.audit.rows'), entry.rows],
              [t('console.audit.concerned'), entry.subjectName],
              [t('console.audit.subject'), entry.subjectId === null ? '' : <code key="subject">{entry.subjectId}</code>],
              [t('console.audit.county'), entry.county],
              [t('console.audit.operation'), <code key="operation">{entry.operation}</code>],
              [t('console.audit.id'), <code key="id">{entry.id}</code>],
            ]}
          />
          <div className="buttons">
            <Button onClick={() => onNarrow({ person: entry.actorName, kind: undefined, role: undefined, operation: undefined })}>
              {t('console.audit.samePerson')}
            </Button>
            {entry.subjectId !== null && (
              <Button
                onClick={() =>
                  onNarrow({
                    subject: entry.subjectId ?? undefined,
                    county: entry.county,
                    kind: undefined,
                    role: undefined,
                    person: undefined,
                    operation: undefined,
                  })
                }
              >
                {t('console.audit.sameSubject')}
              </Button>
            )}
            <Button onClick={() => onNarrow({ operation: entry.operation, kind: undefined, person: undefined })}>
              {t('console.audit.sameOperation')}
            </Button>
          </div>
        </>
      )}
    </QueryBoundary>
  )
}
