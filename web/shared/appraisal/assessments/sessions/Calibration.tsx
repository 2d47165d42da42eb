/** Shows all of a panel's marks side by side after submission, with their reasons and change history. */
import { type ReactNode, useState } from 'react'
import { bands } from '#contract/appraisal/assessments'
import { schemeText } from '#contract/appraisal/schemeTexts'
import { calibrateMark, settleSession } from '#contract/appraisal/sessions'
import { formatPoints } from '#rules'
import { timeOf } from '../../../dates.ts'
import { newId } from '../../../device.ts'
import { InlineField, InlineForm } from '../../../form/InlineForm.tsx'
import { useLocalize, useT } from '../../../i18n.ts'
import { useAction } from '../../../query.ts'
import { useSession } from '../../../session.tsx'
import { formatMark } from '../marks.ts'
import { MarkField, SessionErrorMessage } from './parts.tsx'
import type { At, Seated } from './translations.ts'

type CalibrationData = NonNullable<Seated['calibration']>
type CalibrationLine = CalibrationData['lines'][number]

interface Props extends Pick<Seated, 'indicators' | 'panel'> {
  calibration: CalibrationData
  /** Renders the user's controls below an indicator. */
  renderOwn?: (line: CalibrationLine, weight: number) => ReactNode
  children?: ReactNode
}

export function PanelMarks({ calibration: { lines, changes, reckoning }, indicators, panel, renderOwn, children }: Props) {
  const [t, localize] = [useT(), useLocalize()]
  const nameOf = (id: string) => panel.find(({ accountId }) => accountId === id)?.name
  const panelIndex = ({ accountId }: { accountId: string }) => panel.findIndex((expert) => expert.accountId === accountId)
  const weightOf = (code: string) => indicators.find((each) => each.code === code)?.weight ?? 0
  const indicatorLabel = (code: string) => `${code} ${t(schemeText(indicators.find((each) => each.code === code)?.name))}`
  return (
    <section className="card" aria-label={t('sessions.open.title')}>
      <h3>{t('sessions.open.title')}</h3>
      {lines.map((line) => (
        <section key={line.code} className="session-line" aria-label={indicatorLabel(line.code)}>
          <p className="apart">
            <b>{indicatorLabel(line.code)}</b>{' '}
            <b>{`${formatMark(line.mean, weightOf(line.code))} / ${formatPoints(weightOf(line.code))}`}</b>
          </p>
          <ul className="session-marks">
            {line.marks
              .toSorted((a, b) => panelIndex(a) - panelIndex(b))
              .map(({ accountId, mark, standsOut }) => (
                <li key={accountId} data-tone={standsOut ? 'late' : undefined}>
                  <small>{nameOf(accountId)}</small>
                  <b>{formatMark(mark, weightOf(line.code))}</b>
                  {standsOut && <small>{t('sessions.open.far')}</small>}
                </li>
              ))}
          </ul>
          <p className="quiet">{localize(line.sentence)}</p>
          {line.marks.map(
            ({ accountId, reason }) =>
              reason !== '' && (
                <p key={accountId} className="prose">
                  <span className="tag">{nameOf(accountId)}</span> {reason}
                </p>
              ),
          )}
          {renderOwn?.(line, weightOf(line.code))}
        </section>
      ))}
      {changes.length > 0 && (
        <section className="session-line" aria-label={t('sessions.open.changes')}>
          <h4>{t('sessions.open.changes')}</h4>
          <ol className="session-log">
            {changes.map(({ name, code, from, to, reason, at }) => (
              <li key={`${name} ${code} ${at}`}>
                <time dateTime={at}>{timeOf(at)}</time>
                <span>
                  {t(from === to ? 'sessions.open.kept' : 'sessions.open.changed', {
                    name,
                    what: indicatorLabel(code),
                    from: formatMark(from, weightOf(code)),
                    to: formatMark(to, weightOf(code)),
                  })}
                  <small>{reason}</small>
                </span>
              </li>
            ))}
          </ol>
        </section>
      )}
      <p className="session-line">
        {reckoning.band && (
          <b>{t('sessions.open.sofar', { total: formatPoints(reckoning.total ?? 0), band: t(bands.words[reckoning.band]) })}</b>
        )}
        <small>
          {localize(reckoning.sentence)} {t('sessions.open.notResult')}
        </small>
      </p>
      {children}
    </section>
  )
}

interface ChangeMarkProps {
  params: At
  code: string
  weight: number
  own: CalibrationLine['marks'][number]
}

function ChangeMarkForm({ params, code, weight, own }: ChangeMarkProps) {
  const t = useT()
  const needsReason = own.standsOut && own.reason === ''
  const [open, setOpen] = useState(false)
  const [changeId] = useState(newId)
  const [mark, setMark] = useState<number | null>(own.mark)
  const [reason, setReason] = useState('')
  const action = useAction(calibrateMark)
  if (!open && !needsReason)
    return (
      <button type="button" className="text" onClick={() => setOpen(true)}>
        {t('sessions.open.change')}
        <span className="unseen"> {code}</span>
      </button>
    )
  return (
    <InlineForm
      className="inset"
      submitLabel={t(mark === own.mark ? 'sessions.open.keep' : 'sessions.open.save')}
      action={action}
      onSend={() => mark !== null && action.run({ params: { ...params, changeId }, body: { code, mark, reason } })}
    >
      {needsReason && <p className="late">{t('sessions.open.owed')}</p>}
      <MarkField label={t('sessions.open.mine')} weight={weight} mark={mark} onChange={setMark} />
      <InlineField
        className="session-ask"
        label={t('sessions.reason')}
        name="reason"
        required
        maxLength={300}
        value={reason}
        onChange={setReason}
      />
    </InlineForm>
  )
}

export function Calibration({ params, session, calibration }: { params: At; session: Seated; calibration: CalibrationData }) {
  const t = useT()
  const { accountId } = useSession().me
  const { run, busy, problem } = useAction(settleSession)
  const { indicators, panel, settles, version } = session
  const isOpen = session.state === 'CALIBRATING'
  const renderOwn = ({ code, marks }: CalibrationLine, weight: number) => {
    const own = marks.find((each) => each.accountId === accountId)
    return isOpen && own && <ChangeMarkForm key={`${own.mark} ${own.reason}`} params={params} code={code} weight={weight} own={own} />
  }
  return (
    <PanelMarks calibration={calibration} indicators={indicators} panel={panel} renderOwn={renderOwn}>
      {isOpen && <SessionErrorMessage problem={problem} />}
      {isOpen && (
        <div className="apart">
          <p className="quiet">{t(settles ? 'sessions.open.final' : 'sessions.open.byChair')}</p>
          {settles && (
            <button
              type="button"
              className="button"
              disabled={busy}
              onClick={() => void run({ params, body: { version } }).catch(() => {})}
            >
              {t('sessions.open.settle')}
            </button>
          )}
        </div>
      )}
    </PanelMarks>
  )
}
