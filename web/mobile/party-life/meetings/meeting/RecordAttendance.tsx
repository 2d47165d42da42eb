/** Attendance on the record form. It names the unmarked members, and marks them present only when the recorder says so. */
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import { putAttendance } from '#contract/party-life/attendance'
import { useT } from '../../../../shared/i18n.ts'
import { useGatheringMutation } from '../../../../shared/party-life/meetings/gathering.ts'
import { remainingToMark } from '../../../../shared/party-life/meetings/rollCall.ts'
import { NameList } from '../../../../shared/party-life/meetings/rollFilter.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { type Attendance, type Gathering, gatheringHref } from './gathering.ts'

export function RecordAttendance({ gathering }: { gathering: Gathering }): ReactElement {
  const t = useT()
  const { run, busy, problem } = useGatheringMutation(gathering)
  const [marked, setMarked] = useState<readonly Attendance[]>([])
  const unmarked = remainingToMark(gathering, gathering.roster)
  const isUndo = unmarked.length === 0
  const members = isUndo ? marked : unmarked

  function toggle(): void {
    const present = gathering.mode === 'ONLINE' ? 'PRESENT_ONLINE' : 'PRESENT_ONSITE'
    const mark = { state: isUndo ? 'EXPECTED' : present, leaveReason: null, deviceAt: new Date().toISOString() } as const
    run(putAttendance, { body: { rows: members.map(({ memberId }) => ({ memberId, ...mark })) } }).then(
      () => setMarked(unmarked),
      () => {},
    )
  }

  return (
    <section className="card">
      <div className="apart">
        <b aria-live="polite">{t('mobile.meetings.counted', { present: gathering.present, expected: gathering.expected })}</b>
        <Link href={`${gatheringHref(gathering)}/roll`} className="text">
          {t('mobile.roll.byName')}
        </Link>
      </div>
      {!isUndo && (
        <div className="quiet">
          {t('mobile.roll.unmarked')}
          <NameList names={unmarked.map(({ name }) => name)} />
        </div>
      )}
      <ErrorMessage problem={problem} />
      {members.length > 0 && (
        <button type="button" className="button outline wide" disabled={busy} onClick={toggle}>
          {t(isUndo ? 'mobile.roll.undo' : 'mobile.roll.rest', { count: members.length })}
        </button>
      )}
    </section>
  )
}
