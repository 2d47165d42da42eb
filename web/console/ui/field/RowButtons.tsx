import { ArrowDownOutlined, ArrowUpOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import type { ReactElement } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { createRowEditor } from '../../../shared/questions.ts'

interface RowButtonsProps<Row> {
  rows: readonly Row[]
  row: Row
  /** Names the row in the buttons' labels. */
  name: string
  onRows: (rows: Row[]) => void
}

/** Moves or removes one row of a form's list. */
export function RowButtons<Row>({ rows, row, name, onRows }: RowButtonsProps<Row>): ReactElement {
  const t = useT()
  const { move, remove } = createRowEditor(rows, onRows)
  const index = rows.indexOf(row)
  return (
    <div className="buttons">
      <Button
        icon={<ArrowUpOutlined aria-hidden />}
        aria-label={t('console.moveUpNamed', { name })}
        disabled={index === 0}
        onClick={() => move(row, index - 1)}
      />
      <Button
        icon={<ArrowDownOutlined aria-hidden />}
        aria-label={t('console.moveDownNamed', { name })}
        disabled={index === rows.length - 1}
        onClick={() => move(row, index + 1)}
      />
      <Button type="text" onClick={() => remove(row)}>
        {t('console.removeNamed', { name })}
      </Button>
    </div>
  )
}
