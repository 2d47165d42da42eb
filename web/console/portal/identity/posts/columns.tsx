import { showDay } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import type { Column } from '../../../ui/list/Rows.tsx'
import type { Held } from './EndPost.tsx'

/** @param first the column that distinguishes the rows: 'person' for an organisation's posts, 'place' for a person's posts */
export function usePostColumns(first: 'person' | 'place'): Column<Held>[] {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const person: Column<Held> = { key: 'name', title: t('console.posts.name'), cell: (row) => <b>{row.personName}</b> }
  const place: Column<Held> = { key: 'place', title: t('console.posts.place'), cell: (row) => row.organisationName }
  return [
    ...(first === 'person' ? [person] : []),
    {
      key: 'role',
      title: t('console.posts.role'),
      cell: (row) => (first === 'person' ? localize(row.roleName) : <b>{localize(row.roleName)}</b>),
    },
    ...(first === 'place' ? [place, person] : []),
    { key: 'phone', title: t('console.posts.phone'), cell: (row) => row.phoneMasked, spare: true },
    { key: 'from', title: t('console.from'), cell: (row) => showDay(row.from, language) },
    {
      key: 'until',
      title: t('console.until'),
      cell: (row) => (row.until === null ? t('console.posts.open') : showDay(row.until, language)),
      spare: true,
    },
  ]
}
