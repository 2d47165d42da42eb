/** A lesson in the learner's timetable, with check-in, leave and the way into its room or course. */
import { type ReactElement, useState } from 'react'
import { Link, useLocation } from 'wouter'
import {
  checkIn,
  checkInLeadMinutes,
  enterLessonRoom,
  lessonAttendances,
  lessonModes,
  type MyClass,
  requestLeave,
} from '#contract/education/timetable'
import { Camera } from '../../../shared/code/Camera.tsx'
import { formatPeriod } from '../../../shared/education/training/lessons.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useAction } from '../../../shared/query.ts'
import { useFormValues } from '../../../shared/questions.ts'
import { useCameraLabels } from '../../portal/sync/carry/useCameraLabels.ts'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { FormSheet } from '../../ui/FormSheet.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

type Params = Record<'classId' | 'lessonId', string>

export function LessonRow({
  classId,
  lesson,
  isActive,
}: {
  classId: string
  lesson: MyClass['lessons'][number]
  isActive: boolean
}): ReactElement {
  const t = useT()
  const language = useLanguage()
  const [, navigate] = useLocation()
  const entering = useAction(enterLessonRoom)
  const [isAskingLeave, setAskingLeave] = useState(false)
  const { waiting, offsetMs } = useSync()
  const [openedAt] = useState(Date.now)
  const { id, mode, attendance, packId } = lesson
  const params = { classId, lessonId: id }
  const now = openedAt + (offsetMs ?? 0)
  const isAhead = isActive && now < Date.parse(lesson.endsAt)
  const isOn = isAhead && now > Date.parse(lesson.startsAt) - checkInLeadMinutes * 60_000
  const isQueued = waiting.some((command) => command.operation === checkIn.id && command.params['lessonId'] === id)
  return (
    <article className="lesson" aria-label={lesson.title}>
      <b>{lesson.title}</b>
      <small className="quiet">
        {[formatPeriod(lesson, language), lesson.roomName || t(lessonModes.words[mode]), lesson.teacherName].filter(Boolean).join(' · ')}
      </small>
      {isQueued && <span className="wait">{t('learning.waiting')}</span>}
      {!isQueued && attendance !== null && (
        <span className={attendance === 'ATTENDED' ? 'ok' : 'wait'}>{t(lessonAttendances.words[attendance])}</span>
      )}
      <div className="acts">
        {isOn && mode === 'IN_ROOM' && attendance !== 'ATTENDED' && !isQueued && (
          <Link href={`/training/${classId}?lesson=${id}`} replace className="button small">
            {t('learning.checkIn')}
          </Link>
        )}
        {isOn && mode === 'BY_VIDEO' && (
          <button
            type="button"
            className="button small"
            onClick={() =>
              void entering.run({ params }).then(
                ({ roomId }) => navigate(`/rooms/${roomId}`),
                () => {},
              )
            }
          >
            {t('learning.enter')}
          </button>
        )}
        {packId !== null && (
          <Link href={`/study/${packId}`} className="button small">
            {t('learning.study')}
          </Link>
        )}
        {isAhead && mode !== 'COURSE' && attendance === null && !isQueued && (
          <button type="button" className="button outline small" onClick={() => setAskingLeave(true)}>
            {t('learning.leave')}
          </button>
        )}
      </div>
      <ErrorMessage problem={entering.problem} />
      {isAskingLeave && <LeaveSheet params={params} onClose={() => setAskingLeave(false)} />}
    </article>
  )
}

function LeaveSheet({ params, onClose }: { params: Params; onClose: () => void }): ReactElement {
  const t = useT()
  const answers = useDraft(`lesson.leave.${Object.values(params).join('.')}`, { reason: '' })
  const { run, busy, problem } = useAction(requestLeave)
  return (
    <FormSheet
      title={t('learning.leave')}
      submitLabel={t('learning.leave')}
      busy={busy}
      problem={problem}
      answers={answers}
      fields={{ reason: { type: 'text', label: t('learning.reason'), longest: 200 } }}
      onSend={() => run({ params, body: answers.value })}
      onClose={onClose}
    />
  )
}

export function CheckInSheet({ params, code, onClose }: { params: Params; code: string; onClose: () => void }): ReactElement {
  const t = useT()
  const answers = useFormValues({ code })
  const { run, busy, problem } = useAction(checkIn)
  const [isScanning, setScanning] = useState(false)
  const cameraLabels = useCameraLabels()
  const receive = (text: string) => {
    const scanned = /[?&]code=(\d{6})/.exec(text)?.[1]
    if (scanned === undefined) return
    answers.change({ code: scanned })
    setScanning(false)
  }
  return (
    <FormSheet
      title={t('learning.checkIn')}
      submitLabel={t('learning.checkIn')}
      ready={/^\d{6}$/.test(answers.value.code)}
      busy={busy}
      problem={problem}
      answers={answers}
      fields={{ code: { type: 'digits', label: t('learning.code'), hint: t('learning.codeHint'), longest: 6 } }}
      onSend={() => run({ params, body: { ...answers.value, deviceAt: new Date().toISOString() } })}
      onClose={onClose}
    >
      {isScanning ? (
        <Camera onText={receive} words={cameraLabels} />
      ) : (
        <button type="button" className="button outline wide" onClick={() => setScanning(true)}>
          {t('learning.scan')}
        </button>
      )}
    </FormSheet>
  )
}
