/** The parts of a statement that are not offered for booking, with a form for each row that could not be read. */
import type { ReactElement } from 'react'
import type { correctStatement, matchStatement } from '#contract/administration/payments'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { formatFenAsYuan, parseYuanToFen } from '#rules'
import { useT } from '../../i18n.ts'
import { CollapsibleForm, DuesField } from './parts.tsx'

type Statement = ReturnsOf<typeof matchStatement>
export type Correction = BodyOf<typeof correctStatement>['corrections'][number]

interface StatementLeftOutProps {
  statement: Statement
  onCorrect: (correction: Correction) => Promise<void>
}

/** Shows warnings and unreadable rows, and folds the rest away. */
export function StatementLeftOut({ statement: { skipped, notices }, onCorrect }: StatementLeftOutProps): ReactElement {
  const t = useT()
  const sheetLabel = (sheet: string) => sheet && t('dues.statement.sheet', { sheet })
  const showNotice = ({ sheet, isWarning, message }: Statement['notices'][number]) => (
    <p key={`${sheet} ${message.en}`} className={isWarning ? 'late' : 'quiet'}>
      {sheetLabel(sheet)}
      {t(message)}
    </p>
  )
  const showRow = ({ sheet, line, text, why, draft }: Statement['skipped'][number]) => (
    <div key={`${sheet} ${line}`} className="dues-skipped">
      <p className={draft && 'late'}>
        {sheetLabel(sheet)}
        {t('dues.statement.row', { line, why: t(why) })}
      </p>
      <small className="quiet">{text}</small>
      {draft !== undefined && (
        <CollapsibleForm
          title={t('dues.statement.correct', { line })}
          act={t('dues.statement.rematch')}
          send={(field) => onCorrect({ sheet, line, on: field('on'), payer: field('payer'), fen: parseYuanToFen(field('fen')) ?? 0 })}
        >
          <DuesField label={t('dues.statement.date')} name="on" type="date" value={draft.on} />
          <DuesField label={t('dues.statement.payer')} name="payer" value={draft.payer} />
          <DuesField
            label={t('dues.statement.amount')}
            name="fen"
            type="money"
            value={draft.fen === undefined ? '' : formatFenAsYuan(draft.fen).replaceAll(',', '')}
          />
        </CollapsibleForm>
      )}
    </div>
  )
  const leftOut = skipped.filter(({ draft }) => draft === undefined)
  const notes = notices.filter(({ isWarning }) => !isWarning)
  return (
    <>
      {notices.filter(({ isWarning }) => isWarning).map(showNotice)}
      {skipped.filter(({ draft }) => draft !== undefined).map(showRow)}
      {leftOut.length + notes.length > 0 && (
        <details>
          <summary>{t('dues.statement.leftOut', { count: leftOut.length + notes.length })}</summary>
          {leftOut.map(showRow)}
          {notes.map(showNotice)}
        </details>
      )}
    </>
  )
}
