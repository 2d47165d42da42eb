import { DownloadOutlined, LoadingOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { type ReactElement, useEffect, useRef, useState } from 'react'
import { toCsv } from '#contract/csv'
import { saveToDownloads } from '../../../shared/download.ts'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { useToday } from '../field/today.ts'
import { useToast } from '../toast.tsx'
import { type ExportedRow, listExportTitles, listExportValues, matchesKeyword } from './columnValues.ts'
import { type ExportableQuery, readAllRows } from './exportRows.ts'
import type { DataTableProps, ListColumn } from './tableProps.ts'
import './translations.ts'

/** An export stops at the page that follows this many rows. */
const maxRows = 50_000

interface ExportListButtonProps<Row> extends Pick<DataTableProps<Row>, 'label' | 'idOf' | 'search'> {
  request: ExportableQuery<Row>
  columns: readonly ListColumn<Row>[]
  /** Why this list is too long to export; shown instead of starting. */
  refusal?: string | undefined
  /** Loads what the columns need besides the rows, before each page is read. */
  prepare?: (rows: readonly Row[]) => Promise<unknown>
  /** Replaces the button's label. */
  words?: string
}

/** Saves the whole filtered list as CSV. If it has to stop early, the message, the file's name and its last row say so. */
export function ExportListButton<Row>({
  label,
  request,
  columns,
  idOf,
  search = '',
  refusal,
  prepare,
  words,
}: ExportListButtonProps<Row>): ReactElement | null {
  const t = useT()
  const toast = useToast()
  const today = useToday()
  const { zone } = useSession().me
  /** Rows read so far; null when idle. */
  const [progress, setProgress] = useState<number | null>(null)
  const running = useRef<AbortController>(undefined)
  useEffect(() => () => running.current?.abort(), [])

  /**
   * Adds each row's values by id, because a row that changes meanwhile can appear on two pages. A row that the search hides has none.
   * @returns why it stopped early
   */
  async function collect(found: Map<string, ExportedRow | undefined>, signal: AbortSignal): Promise<string | undefined> {
    for await (const rows of readAllRows(request, signal)) {
      if (found.size >= maxRows) return t('lists.tooMany', { max: maxRows })
      await prepare?.(rows)
      for (const row of rows) found.set(idOf(row), matchesKeyword(columns, row, search) ? listExportValues(columns, row) : undefined)
      setProgress(found.size)
    }
    return undefined
  }

  async function save(): Promise<void> {
    if (refusal !== undefined) return toast(refusal)
    const { signal } = (running.current = new AbortController())
    const found = new Map<string, ExportedRow | undefined>()
    setProgress(0)
    const reason = await collect(found, signal).catch((error: unknown) => (error as Error).message)
    setProgress(null)
    if (signal.aborted) return toast(t('lists.exportCancelled'))
    if (reason !== undefined && found.size === 0) return toast(reason)
    const rows = [...found.values()].filter((cells) => cells !== undefined)
    const message = t(reason === undefined ? 'lists.exported' : 'lists.exportedPart', { count: rows.length, reason })
    if (reason !== undefined) rows.push([message])
    const name = `${label}-${today}${reason === undefined ? '' : `-${t('lists.incomplete')}`}.csv`
    saveToDownloads(new File([toCsv([listExportTitles(columns), ...rows])], name, { type: 'text/csv' }))
    return toast(message)
  }

  // Intranet records may leave only through audited operations.
  if (zone === 'intranet') return null
  return progress === null ? (
    <Button
      icon={<DownloadOutlined aria-hidden />}
      disabled={!request.data?.items.length && !request.hasNextPage}
      onClick={() => void save()}
    >
      {words ?? t('lists.export')}
    </Button>
  ) : (
    // The second click of a double click does not cancel.
    <Button icon={<LoadingOutlined aria-hidden />} onClick={({ detail }) => detail < 2 && running.current?.abort()}>
      {t('lists.cancelExport', { count: progress })}
    </Button>
  )
}
