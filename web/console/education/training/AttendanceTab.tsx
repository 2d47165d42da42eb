import { Button, Radio } from 'antd'
import type { ReactElement } from 'react'
import { activeStates, admittedStates, type Learner } from '#contract/education/classes'
import { checkInLeadMinutes, getTimetable, type LessonAttendance, lessonAttendances, putRollCall } from '#contract/education/timetable'
import { checkInUrl, findCurrentLesson, formatPeriod } from '../../../shared/education/training/lessons.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { QrCodeImage } from '../../../shared/QrCodeImage.tsx'
import { useAction, useOperation } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useUrlState } from '../../ui/urls.ts'
import type { ClassTabProps } from './classProps.ts'
import { PaperButtons } from './PaperButtons.tsx'

const marks = ['ATTENDED', 'NOT_ATTENDED', 'LEAVE_GRANTED'] as const

/** One lesson's check-in code and roll call. Check-ins appear within ten seconds. */
export function AttendanceTab({ params, detail, heading }: ClassTabProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const address = useUrlState()
  const request = useOperation(getTimetable, { params }, { refetchInterval: 10_000 })
  const marking = useAction(putRollCall)
  const now = request.dataUpdatedAt
  const lessons = request.data?.items ?? []
  const lesson =
    lessons.find(({ id }) => id === address.get('lesson')) ??
    lessons.find(
      ({ mode, startsAt, endsAt }) =>
        mode !== 'COURSE' && Date.parse(startsAt) - checkInLeadMinutes * 60_000 < now && now < Date.parse(endsAt),
    ) ??
    lessons.find(({ attendance }) => attendance.some(({ state }) => state === 'LEAVE_REQUESTED')) ??
    findCurrentLesson(lessons)
  const learners = lesson === undefined ? [] : detail.learners.filter(({ state }) => admittedStates.includes(state))
  const entryOf = ({ memberId }: Learner) => lesson?.attendance.find((each) => each.memberId === memberId)
  const isEditable = ({ state }: Learner) => activeStates.includes(state) && lesson?.mode !== 'COURSE'
  const mark = (rows: Learner[], state: LessonAttendance) => {
    address.set({ lesson: lesson?.id })
    marking
      .run({ params: { ...params, lessonId: lesson?.id ?? '' }, body: { rows: rows.map(({ memberId }) => ({ memberId, state })) } })
      .catch(() => {})
  }
  const unmarked = learners.filter((learner) => isEditable(learner) && entryOf(learner) === undefined)
  return (
    <ListPage<Learner, 'none'>
      above={heading}
      label={t('classes.tabs.attendance')}
      request={{ ...request, data: request.data && { items: learners } }}
      empty={t(lesson === undefined ? 'classes.lessons.empty' : 'classes.learners.empty')}
      totals={t('classes.attendance.totals', {
        expected: learners.length,
        present: learners.filter((learner) => entryOf(learner)?.state === 'ATTENDED').length,
      })}
      idOf={(row) => row.memberId}
      columns={[
        { key: 'name', title: t('classes.name'), namesRow: true, isBold: true, cell: (row) => row.name },
        { key: 'unit', title: t('classes.unit'), cell: (row) => placeName(row.organisationName) },
        {
          key: 'state',
          title: t('classes.state'),
          cell: (row) => t(lessonAttendances.words[entryOf(row)?.state as LessonAttendance] ?? 'classes.attendance.unmarked'),
        },
        { key: 'reason', title: t('classes.attendance.leaveReason'), cell: (row) => entryOf(row)?.reason },
        {
          key: 'mark',
          title: t('classes.attendance.mark'),
          cell: (row) =>
            isEditable(row) && (
              <Radio.Group
                aria-label={row.name}
                value={entryOf(row)?.state}
                options={marks.map((value) => ({ value, label: t(lessonAttendances.words[value]) }))}
                onChange={({ target }) => mark([row], target.value as LessonAttendance)}
              />
            ),
          exportAs: {},
        },
      ]}
      renderActions={() => (
        <>
          {unmarked.length > 0 && <Button onClick={() => mark(unmarked, 'ATTENDED')}>{t('classes.attendance.restPresent')}</Button>}
          <PaperButtons params={params} kinds={['SIGN_IN_SHEET']} />
        </>
      )}
      panes={{ none: () => undefined }}
    >
      {lesson && (
        <div className="check-in-code">
          {lesson.mode !== 'COURSE' && (
            <QrCodeImage text={checkInUrl(detail.id, lesson.id, lesson.code)} label={t('classes.attendance.code')} />
          )}
          <div>
            <NativeSelect
              aria-label={t('classes.attendance.lesson')}
              value={lesson.id}
              {...optionsFrom(lessons.map((each) => [each.id, `${formatPeriod(each, language)} ${each.title}`]))}
              onChoose={(id) => address.set({ lesson: id })}
            />
            {lesson.mode !== 'COURSE' && <b>{lesson.code}</b>}
            <p className="quiet">{t(lesson.mode === 'COURSE' ? 'classes.attendance.byCourse' : 'classes.attendance.codeHint')}</p>
          </div>
        </div>
      )}
      <FormError problem={marking.problem} />
    </ListPage>
  )
}
