import { type ReactElement, useState } from 'react'
import { Cover } from '../../../shared/illustrations/Cover.tsx'
import { renderCell } from './renderCell.tsx'
import type { DataTableProps, RowCover } from './tableProps.ts'
import './coverCards.css'

interface CoverCardsProps<Row> extends Required<Pick<DataTableProps<Row>, 'label' | 'columns' | 'rows' | 'idOf' | 'coverOf'>> {
  getRowProps: (row: Row) => object
}

/** Shows a list as cards with covers. The markup stays a table, so search, focus and printing work as in any other list. */
export function CoverCards<Row>({ label, columns, rows, idOf, coverOf, getRowProps }: CoverCardsProps<Row>): ReactElement {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-to-interactive-role -- rows take the focus and keys: a grid
    <table role="grid" aria-readonly="true" aria-label={label}>
      <thead>
        <tr>
          {columns.map(({ key, title }) => (
            <th key={key} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={idOf(row)} {...getRowProps(row)}>
            {columns.map((column, index) => (
              <td key={column.key} className={column.hideWhenNarrow ? 'hide-when-narrow' : undefined}>
                {index === 0 ? (
                  <CardPicture {...coverOf(row)} />
                ) : (
                  <span className="cover-label" aria-hidden="true">
                    {column.title}
                  </span>
                )}
                {renderCell(column, row)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function CardPicture({ title, pictureUrl, icon }: RowCover): ReactElement {
  const [failedUrl, setFailedUrl] = useState<string>()
  return (
    <div className="cover-picture" aria-hidden="true">
      {pictureUrl && pictureUrl !== failedUrl ? (
        <img className="illustration" src={pictureUrl} alt="" loading="lazy" onError={() => setFailedUrl(pictureUrl)} />
      ) : (
        (icon ?? <Cover title={title} />)
      )}
    </div>
  )
}
