/** Shows members' replies to a meeting notice. The platform does not track who has seen the notice. */
import type { z } from 'zod'
import { type AttendanceRow, leaveReasons } from '#contract/party-life/meetings'
import { useT } from '../../i18n.ts'

interface AttendanceRepliesProps {
  roster: readonly z.infer<typeof AttendanceRow>[]
  /** The heading level to use. */
  heading: 'h2' | 'h3'
  className?: string
}

export function AttendanceReplies({ roster, heading: Heading, className }: AttendanceRepliesProps) {
  const t = useT()
  if (roster.length === 0) return null
  const coming = roster.filter((row) => row.coming && row.state === 'EXPECTED')
  const leave = roster.filter((row) => row.state === 'LEAVE')
  const exempt = roster.filter((row) => row.state === 'EXCUSED_LONG_TERM')
  const nameWithReason = ({ name, leaveReason }: (typeof leave)[number]) =>
    leaveReason === null ? name : `${name}（${t(leaveReasons.words[leaveReason])}）`
  const lines = [
    coming.length > 0 && t('shared.answers.coming', { names: coming.map(({ name }) => name).join('、') }),
    leave.length > 0 && t('shared.answers.leave', { names: leave.map(nameWithReason).join('、') }),
    exempt.length > 0 && t('shared.answers.exempt', { names: exempt.map(({ name }) => name).join('、') }),
    t('shared.answers.unseen'),
  ]
  return (
    <section aria-labelledby="answers" className={className}>
      <Heading id="answers">{t('shared.answers.title')}</Heading>
      <p>{t('shared.answers.counted', { coming: coming.length, leave: leave.length })}</p>
      {lines.map(
        (line) =>
          line !== false && (
            <p className="quiet" key={line}>
              {line}
            </p>
          ),
      )}
    </section>
  )
}
