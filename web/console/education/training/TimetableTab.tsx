import { Button } from 'antd'
import type { ReactElement } from 'react'
import { deleteLesson, enterLessonRoom, getTimetable, type Lesson, lessonModes, putLesson } from '#contract/education/timetable'
import { momentAt, formatDateTime } from '../../../shared/dates.ts'
import { formatPeriod } from '../../../shared/education/training/lessons.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { useCourseOptions } from '../../party-life/study/useCourseOptions.ts'
import { newIdFor, useDraft } from '../../../shared/form/draft.ts'
import { EntryField } from '../../ui/field/EntryField.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { MomentField } from '../../ui/field/MomentField.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { ClassTabProps } from './classProps.ts'
import { PaperButtons } from './PaperButtons.tsx'

export function TimetableTab({ params, detail, heading }: ClassTabProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const request = useOperation(getTimetable, { params })
  const pane = (lessonId: string, open: () => void) => {
    const stored = request.data?.items.find(({ id }) => id === lessonId)
    const body = <LessonForm params={{ ...params, lessonId }} stored={stored} firstDay={detail.firstDay} onClose={() => open()} />
    return request.data && { title: t(stored ? 'classes.lessons.edit' : 'classes.lessons.new'), body }
  }
  return (
    <ListPage
      above={heading}
      label={t('classes.tabs.timetable')}
      request={request}
      empty={t('classes.lessons.empty')}
      idOf={(row) => row.id}
      columns={[
        { key: 'time', title: t('classes.lessons.time'), cell: (row) => formatPeriod(row, language) },
        { key: 'title', title: t('classes.lessons.title'), isBold: true, cell: (row) => row.title },
        { key: 'mode', title: t('classes.lessons.mode'), hideWhenNarrow: true, cell: (row) => t(lessonModes.words[row.mode]) },
        { key: 'teacher', title: t('classes.lessons.teacher'), hideWhenNarrow: true, cell: (row) => row.teacherName },
        { key: 'room', title: t('classes.lessons.room'), hideWhenNarrow: true, cell: (row) => row.roomName },
      ]}
      renderActions={() => <PaperButtons params={params} kinds={['TIMETABLE']} />}
      adds={{ words: t('classes.lessons.new'), newId: () => newIdFor(`lesson.${detail.id}`) }}
      panes={{ lesson: pane, new: pane }}
    >
      {request.data?.items.flatMap(({ id, title, clashes }) =>
        clashes.map((clash) => <p key={id + clash.zh} className="late">{`${t('classes.lessons.clashes')} · ${title}：${t(clash)}`}</p>),
      )}
    </ListPage>
  )
}

interface LessonFormProps {
  params: ClassTabProps['params'] & { lessonId: string }
  stored: Lesson | undefined
  firstDay: string
  onClose: () => void
}

function LessonForm({ params, stored, firstDay, onClose }: LessonFormProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const [saving, deleting, entering] = [useAction(putLesson), useAction(deleteLesson), useAction(enterLessonRoom)]
  const courses = useCourseOptions(params.organisationId)
  const draft = useDraft(`lesson.${params.lessonId}`, {
    title: stored?.title ?? '',
    mode: stored?.mode ?? 'IN_ROOM',
    startsAt: stored?.startsAt ?? momentAt(firstDay, '09:00'),
    endsAt: stored?.endsAt ?? momentAt(firstDay, '11:00'),
    teacher: stored?.teacherId ? { entryId: stored.teacherId, name: stored.teacherName, organisationId: params.organisationId } : undefined,
    room: stored?.roomId ? { entryId: stored.roomId, name: stored.roomName, organisationId: params.organisationId } : undefined,
    packId: stored?.packId ?? '',
    version: stored?.version,
  })
  const { mode, startsAt, endsAt } = draft.value
  const entry = (name: 'teacher' | 'room') =>
    ({
      type: 'own',
      label: t(`classes.lessons.${name}`),
      sentAs: `${name}Id`,
      wide: true,
      field: (
        <EntryField code="training-class" name={name} value={draft.value[name]} onEntry={(chosen) => draft.change({ [name]: chosen })} />
      ),
    }) as const
  const moveStart = (next: string) =>
    draft.change({ startsAt: next, endsAt: new Date(Date.parse(next) + Date.parse(endsAt) - Date.parse(startsAt)).toISOString() })
  const enter = () => entering.run({ params }).then(({ roomId }) => location.assign(`/rooms/${roomId}`))
  return (
    <Form
      draft={draft}
      fields={{
        title: { type: 'text', label: t('classes.lessons.title'), longest: 80, wide: true },
        mode: { type: 'one of', label: t('classes.lessons.mode'), options: lessonModes, wide: true },
        startsAt: {
          type: 'own',
          label: t('classes.lessons.startsAt'),
          wide: true,
          field: <MomentField value={startsAt} onMoment={moveStart} />,
        },
        endsAt: {
          type: 'own',
          label: t('classes.lessons.endsAt'),
          wide: true,
          field: <MomentField value={endsAt} onMoment={(next) => draft.change({ endsAt: next })} />,
        },
        teacher: mode !== 'COURSE' && entry('teacher'),
        room: mode === 'IN_ROOM' && entry('room'),
        packId: mode === 'COURSE' && {
          type: 'one of',
          label: t('classes.lessons.course'),
          none: '—',
          wide: true,
          ...optionsFrom(courses.map(({ value, label }) => [value, label])),
        },
      }}
      conflictLabels={{
        startsAt: { label: t('classes.lessons.startsAt'), format: (moment) => formatDateTime(moment, language) },
        endsAt: { label: t('classes.lessons.endsAt'), format: (moment) => formatDateTime(moment, language) },
        teacher: t('classes.lessons.teacher'),
        room: t('classes.lessons.room'),
      }}
      action={saving}
      onSend={({ teacher, room, packId, ...values }) =>
        saving.run({
          params,
          body: {
            ...values,
            teacherId: (mode !== 'COURSE' && teacher?.entryId) || null,
            roomId: (mode === 'IN_ROOM' && room?.entryId) || null,
            packId: (mode === 'COURSE' && packId) || null,
          },
        })
      }
      onDone={onClose}
      onLeave={onClose}
      submitLabel={t('classes.save')}
      renderMore={() =>
        stored && (
          <>
            {stored.mode === 'BY_VIDEO' && <Button onClick={() => void enter().catch(() => {})}>{t('classes.lessons.enterRoom')}</Button>}
            <Button danger onClick={() => void deleting.run({ params }).then(onClose, () => {})}>
              {t('classes.delete')}
            </Button>
          </>
        )
      }
    >
      <FormError problem={deleting.problem ?? entering.problem} />
    </Form>
  )
}
