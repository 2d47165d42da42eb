import { DownloadOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { saveToDownloads } from '../../../shared/download.ts'
import { useT } from '../../../shared/i18n.ts'
import { useToday } from '../../ui/field/today.ts'
import { toCsv } from '../../ui/list/csv.ts'
import type { Column } from '../../ui/list/DataTable.tsx'
import { useToast } from '../../ui/toast.tsx'
import '../../ui/list/translations.ts'

/** A column whose value is text. `render` changes only how the table shows it. */
export interface TextColumn<Row> extends Omit<Column<Row>, 'title' | 'cell'> {
  title: string
  text: (row: Row) => string
  render?: Column<Row>['cell']
}

export const toColumns = <Row,>(columns: TextColumn<Row>[]): Column<Row>[] =>
  columns.map(({ text, render, ...column }) => ({ ...column, cell: render ?? text }))

interface ExportAllButtonProps<Row> {
  /** The list's name, for the file name. */
  label: string
  columns: TextColumn<Row>[]
  fetchPage: (page: { cursor: string | undefined; limit: number }) => Promise<{ items: Row[]; next: string | null }>
}

/** Saves all rows of a list as CSV, including those that are not loaded: a province has too many terminals to show them all. */
export function ExportAllButton<Row>({ label, columns, fetchPage }: ExportAllButtonProps<Row>): ReactElement {
  const t = useT()
  const toast = useToast()
  const today = useToday()
  /** Rows fetched so far; null when idle. */
  const [count, setCount] = useState<number | null>(null)

  async function save(): Promise<void> {
    const rows: string[][] = []
    let cursor: string | undefined
    do {
      setCount(rows.length)
      const { items, next } = await fetchPage({ cursor, limit: 200 })
      rows.push(...items.map((row) => columns.map(({ text }) => text(row))))
      cursor = next ?? undefined
    } while (cursor !== undefined)
    saveToDownloads(new File([toCsv([columns.map(({ title }) => title), ...rows])], `${label}-${today}.csv`, { type: 'text/csv' }))
    toast(t('lists.exported', { count: rows.length }))
  }
  const start = () =>
    void save()
      .catch((error: unknown) => toast((error as Error).message))
      .finally(() => setCount(null))
  return (
    <Button icon={<DownloadOutlined aria-hidden />} loading={count !== null} onClick={start}>
      {t('lists.export')}
      {count !== null && ` ${count}`}
    </Button>
  )
}
