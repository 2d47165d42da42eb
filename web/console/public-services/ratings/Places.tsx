/** Navigation between places, shared by the ratings and savings views. */
import { Link } from 'wouter'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import type { Column } from '../../ui/list/DataTable.tsx'

export interface ViewProps {
  input: { params: { organisationId: string }; query: { month: string | undefined; at: string | undefined } }
  /** Returns the URL of the same view for another place. */
  hrefOf: (placeId: string) => string
}

export function PlaceBreadcrumbs({ trail, hrefOf }: Pick<ViewProps, 'hrefOf'> & { trail: readonly { id: string; name: string }[] }) {
  return (
    <p>
      {trail.slice(0, -1).map(({ id, name }) => (
        <span key={id}>
          <Link href={hrefOf(id)}>{placeName(name)}</Link> ›{' '}
        </span>
      ))}
      <b>{placeName(trail.at(-1)?.name)}</b>
    </p>
  )
}

/** Builds the column that links to each subordinate place's figures. */
export const placeColumn = (title: string, hrefOf: ViewProps['hrefOf']): Column<{ id: string; name: string }> => ({
  key: 'name',
  title,
  cell: ({ id, name }) => <Link href={hrefOf(id)}>{placeName(name)}</Link>,
})
