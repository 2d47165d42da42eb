import type { ReactElement } from 'react'
import type { CentreOf } from '#contract/command/boardCentres'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { Cover } from '../../../shared/illustrations/Cover.tsx'
import { PagedPanel } from './PagedPanel.tsx'

/** The newest courses, or on a wall their topics. */
export function Courses({ centre: { courses, topics } }: { centre: CentreOf<'education'> }): ReactElement {
  const t = useT()
  const hasTitles = courses.length > 0
  const cards = hasTitles
    ? courses.map(({ id, title, organisationName, minutes }) => ({
        id,
        title,
        source: placeName(organisationName, 'short'),
        size: minutes > 0 ? t('boards.courses.minutes', { count: minutes }) : '',
      }))
    : topics.map(({ name, courseCount }) => ({
        id: name,
        title: name || t('boards.courses.noTopic'),
        source: '',
        size: t('boards.courses.count', { count: courseCount }),
      }))
  const heading = t(hasTitles ? 'boards.courses.title' : 'boards.courses.topics')
  return (
    <PagedPanel className="cover-panel" title={heading} note={t('boards.courses.note')} items={cards} pageSize={3}>
      {(shown) => (
        <ul>
          {shown.map(({ id, title, source, size }) => (
            <li key={id}>
              <Cover title={title} />
              <strong>{title}</strong>
              <p>
                {source !== '' && <span>{source}</span>} {size}
              </p>
            </li>
          ))}
        </ul>
      )}
    </PagedPanel>
  )
}
