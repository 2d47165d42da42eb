/** The classes (培训班) as a list or a calendar. `?class=` shows one class instead. */
import type { ReactElement } from 'react'
import { Link, useLocation } from 'wouter'
import { listClasses, type TrainingClass } from '#contract/education/classes'
import { formatClassDays } from '../../../shared/education/training/lessons.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { MonthCalendar } from '../../../shared/MonthCalendar.tsx'
import { parseMonth } from '../../../shared/months.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { CaseDetailPane } from '../../core/cases/CaseDetailPane.tsx'
import { NewCaseForm } from '../../core/cases/NewCaseForm.tsx'
import { useListLayout } from '../../core/cases/listLayout.tsx'
import { useOptionFilter } from '../../ui/list/choiceFilters.ts'
import { useFirstMatches } from '../../ui/list/useFirstMatches.ts'
import { useToday } from '../../ui/field/today.ts'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { useUrlState } from '../../ui/urls.ts'
import { ClassPage } from './ClassPage.tsx'

export function Classes(): ReactElement {
  const organisationId = useSession().post?.organisationId ?? ''
  const classId = useUrlState().get('class')
  return classId === undefined ? (
    <ClassList organisationId={organisationId} />
  ) : (
    <ClassPage key={classId} params={{ organisationId, classId }} />
  )
}

function ClassList({ organisationId }: { organisationId: string }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const [, navigate] = useLocation()
  const mayOpen = usePermission()('publish:study')
  const optionFilter = useOptionFilter()
  const { states } = useListLayout('training-class')
  const filters = useFilters({
    view: {
      type: 'one of',
      label: t('classes.view'),
      options: ['list', 'calendar'],
      nameOf: (each: string) => t(each === 'list' ? 'classes.views.list' : 'classes.views.calendar'),
      usual: 'list',
      spread: true,
    },
    q: { type: 'text', label: t('listFilters.nameOrUnit') },
    state: optionFilter(t('classes.state'), states),
    from: { type: 'day', label: t('listFilters.from', { name: t('listFilters.firstDay') }) },
    until: { type: 'day', label: t('listFilters.until', { name: t('listFilters.firstDay') }) },
  })
  const { view, ...query } = filters.chosen
  const request = useFirstMatches(usePagedOperation(listClasses, { params: { organisationId }, query: { ...query, limit: 100 } }))
  const organiserOf = (classId: string) => request.data?.items.find(({ id }) => id === classId)?.organisationId ?? organisationId
  return (
    <ListPage
      label={t('classes.list')}
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'listFilters.noMatch' : 'classes.empty')}
      idOf={(row) => row.id}
      columns={[
        { key: 'title', title: t('classes.title'), isBold: true, cell: (row) => row.title },
        { key: 'days', title: t('classes.days'), cell: (row) => formatClassDays(row, language) },
        { key: 'room', title: t('listFilters.room'), hideWhenNarrow: true, cell: (row) => row.roomName },
        { key: 'owner', title: t('classes.owner'), hideWhenNarrow: true, cell: (row) => placeName(row.organisationName) },
        { key: 'hours', title: t('classes.hours'), number: true, hideWhenNarrow: true, cell: (row) => row.hours },
        {
          key: 'admitted',
          title: t('classes.admitted'),
          number: true,
          cell: (row) => `${row.admittedCount} / ${row.places}`,
          exportAs: { [t('lists.admitted')]: (row) => row.admittedCount, [t('classes.places')]: (row) => row.places },
        },
        { key: 'waiting', title: t('classes.waiting'), number: true, hideWhenNarrow: true, cell: (row) => row.waitingCount },
        { key: 'graduated', title: t('classes.graduated'), number: true, hideWhenNarrow: true, cell: (row) => row.graduatedCount },
        {
          key: 'state',
          title: t('classes.state'),
          cell: (row) => t(row.stateName),
          tone: (row) => (row.state === 'ANNOUNCED' ? 'ok' : 'calm'),
        },
      ]}
      adds={mayOpen && { words: t('classes.new') }}
      panes={{
        class: () => undefined,
        case: (caseId) => ({ title: t('classes.list'), body: <CaseDetailPane organisationId={organiserOf(caseId)} caseId={caseId} /> }),
        new: (_id, open) => ({
          title: t('classes.new'),
          body: (
            <NewCaseForm
              organisationId={organisationId}
              procedure="training-class"
              onOpened={(id) => navigate(`/training?class=${id}`)}
              onClose={() => open()}
            />
          ),
        }),
      }}
    >
      {view === 'calendar' && <ClassCalendar classes={request.data?.items ?? []} />}
    </ListPage>
  )
}

function ClassCalendar({ classes }: { classes: readonly TrainingClass[] }): ReactElement {
  const address = useUrlState()
  const today = useToday()
  return (
    <MonthCalendar
      month={parseMonth(address.get('month'), today)}
      onMonth={(month) => address.set({ month })}
      renderDay={(day) => (
        <>
          <b className={day === today ? 'ok' : 'quiet'}>{Number(day.slice(8))}</b>
          {classes
            .filter(({ firstDay, lastDay, state }) => state !== 'CALLED_OFF' && firstDay <= day && day <= lastDay)
            .map(({ id, title }) => (
              <Link key={id} href={`/training?class=${id}`}>
                {title}
              </Link>
            ))}
        </>
      )}
    />
  )
}
