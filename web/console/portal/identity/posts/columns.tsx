import { formatDate } from '../../../../shared/dates.ts'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import type { ListColumn } from '../../../ui/list/DataTable.tsx'
import type { PostAssignment } from './EndPost.tsx'

/** @param first the column that distinguishes the rows: 'person' for an organisation's posts, 'place' for a person's posts */
export function usePostColumns(first: 'person' | 'place'): ListColumn<PostAssignment>[] {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const person: ListColumn<PostAssignment> = { key: 'name', title: t('console.posts.name'), isBold: true, cell: (row) => row.personName }
  const place: ListColumn<PostAssignment> = {
    key: 'place',
    title: t('console.posts.place'),
    cell: (row) => placeName(row.organisationName),
  }
  return [
    ...(first === 'person' ? [person] : []),
    {
      key: 'role',
      title: t('console.posts.role'),
      isBold: first !== 'person',
      cell: (row) => localize(row.roleName),
    },
    ...(first === 'place' ? [place, person] : []),
    { key: 'phone', title: t('console.posts.phone'), cell: (row) => row.phoneMasked, hideWhenNarrow: true },
    { key: 'from', title: t('console.from'), cell: (row) => formatDate(row.from, language) },
    {
      key: 'until',
      title: t('console.until'),
      cell: (row) => (row.until === null ? t('console.posts.open') : formatDate(row.until, language)),
      hideWhenNarrow: true,
    },
  ]
}
