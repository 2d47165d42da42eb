/** Shows the office's latest reply in full, such as missing documents, a rejection reason or a visit date. */
import { isEffective } from '#procedures'
import { formatCaseAnswers, type CaseDetail, formOf, type Guide } from '../../../shared/core/cases/caseAnswers.ts'
import { useLocalize } from '../../../shared/i18n.ts'

export function LatestReply({ whole, guide }: { whole: CaseDetail; guide: Guide | undefined }) {
  const localize = useLocalize()
  const last = whole.entries.findLast(isEffective)
  if (last === undefined || guide === undefined || last.form === guide.opens) return null
  // WishSummary shows a wish's unit and result.
  if (whole.procedure === 'wish' && last.answers['reason'] === undefined) return null
  const rows = formatCaseAnswers(formOf(guide, last.form), last.answers, localize)
  if (rows.length === 0) return null
  return (
    <section className="card last-word" aria-label={localize(last.by)}>
      {rows.map(([question, answer]) => (
        <p key={question}>
          <span className="quiet">{question}</span>
          <br />
          {answer}
        </p>
      ))}
      <p className="note">{localize(last.by)}</p>
    </section>
  )
}
