/** Shows a reply under the labels of the version that it answered. A number's label includes its hint, which often holds the unit. */
import type { ReactElement } from 'react'
import { getReplyFile, replyStates } from '#contract/administration/forms'
import { type Answers, type CompiledCondition, compileDesign, type Field, type FormDesign, getVisibleFields, wordingOf } from '#procedures'
import { callForFile } from '../../client.ts'
import { Attachments } from '../../core/cases/Attachments.tsx'
import { formatCaseAnswer } from '../../core/cases/caseAnswers.ts'
import { formatDate, formatDateTime } from '../../dates.ts'
import { translate, useLanguage, useT } from '../../i18n.ts'
import type { Reply } from './forms.ts'
import './translations.ts'
import './reply.css'

/** Formats an answer as one text. A table gives its number of rows, and a missing answer a dash. */
export function formatReplyAnswer(field: Field<CompiledCondition> | undefined, value: unknown): string {
  if (field === undefined || (value ?? '') === '') return '—'
  return field.type === 'table'
    ? translate('officeForms.rows', { count: (value as Answers[]).length })
    : formatCaseAnswer(field, value, translate)
}

function TableAnswer({ field, rows }: { field: Field<CompiledCondition>; rows: Answers[] }): ReactElement {
  const t = useT()
  const columns = Object.entries(field.columns ?? {})
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard scrolls a wide table
    <div className="reply-table" role="group" aria-label={t(field.words)} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {columns.map(([key, { words }]) => (
              <th key={key} scope="col">
                {t(words)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={index}>
              {columns.map(([key, column]) => (
                <td key={key}>{formatReplyAnswer(column, row[key])}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

/** Without `replyId`, the reply is not on the server yet, and its attachments are only named. */
export function ReplyAnswers({ design, answers, replyId }: { design: FormDesign; answers: Answers; replyId?: string }): ReactElement {
  function renderAnswer(field: Field<CompiledCondition>, value: unknown): ReactElement | string {
    if (field.type === 'table' && Array.isArray(value)) return <TableAnswer field={field} rows={value as Answers[]} />
    if (field.type === 'files' && value !== undefined && replyId !== undefined)
      return <Attachments answers={{ value }} fetch={(fileId) => callForFile(getReplyFile, { params: { replyId, fileId } })} />
    return formatReplyAnswer(field, value)
  }
  const wordings = new Map(design.fields.map((field) => [field.key, wordingOf(field)]))
  return (
    <dl className="card reply-answers">
      {getVisibleFields(compileDesign(design), answers).map(([key, field]) => (
        <div key={key}>
          <dt className="quiet">{wordings.get(key)}</dt>
          <dd className="prose">{renderAnswer(field, answers[key])}</dd>
        </div>
      ))}
    </dl>
  )
}

/** The state of a reply, its sender, and the approvers' opinions with the latest first. */
export function ReplyStatus({
  reply: { state, period, senderName, organisationName, submittedAt, approval, decision },
}: {
  reply: Reply
}): ReactElement {
  const t = useT()
  const language = useLanguage()
  return (
    <div className="card">
      <p role="status">
        <b>{t(replyStates.words[state])}</b>
      </p>
      {period !== null && <p>{t('officeForms.period', { day: formatDate(period, language) })}</p>}
      {state === 'PENDING' && approval?.waitsFor && <p>{t('officeForms.waitsFor', { name: approval.waitsFor })}</p>}
      <div className="quiet">
        {senderName !== null && <p>{t('officeForms.sentBy', { name: senderName })}</p>}
        {organisationName !== null && <p>{t('officeForms.sentFrom', { name: organisationName })}</p>}
        {submittedAt !== null && <p>{t('officeForms.sentAt', { time: formatDateTime(submittedAt, language) })}</p>}
      </div>
      {approval === null && decision && (
        <div>
          <p className="prose">{t('officeForms.returnedFor', { opinion: decision.opinion })}</p>
          <p className="quiet">
            {decision.by} {formatDate(decision.on, language)}
          </p>
        </div>
      )}
      {approval !== null && (
        <ol className="time-line follows" aria-label={t('officeForms.approvals')}>
          {approval.history.toReversed().map(({ words, by, on, opinion }, index) => (
            <li key={index}>
              <b>{t(words)}</b>
              <p className="quiet">
                {by} {formatDate(on, language)}
              </p>
              {opinion !== '' && <p className="prose">{opinion}</p>}
            </li>
          ))}
        </ol>
      )}
    </div>
  )
}
