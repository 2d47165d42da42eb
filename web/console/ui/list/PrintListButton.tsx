import { PrinterOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { printView } from '../../../shared/print.ts'
import type { RowsQuery } from './QueryTable.tsx'

/** Limit on the extra pages loaded for printing, because each read is audited and loads the server. A truncated printout says so. */
const maxPages = 20

/** Loads the remaining pages of a list and then prints it. */
export function PrintListButton({ asked }: { asked: RowsQuery<unknown> }) {
  const t = useT()
  const [reading, setReading] = useState(false)

  async function printAll({ currentTarget }: { currentTarget: Element }) {
    setReading(true)
    let result: Omit<RowsQuery<unknown>, 'data'> = asked
    for (let n = 0; n < maxPages && result.hasNextPage && asked.fetchNextPage && !result.isError; n += 1)
      result = await asked.fetchNextPage()
    setReading(false)
    // Wait until the last rows are rendered.
    requestAnimationFrame(() => requestAnimationFrame(() => printView({ currentTarget })))
  }

  return (
    <Button
      icon={<PrinterOutlined aria-hidden />}
      aria-label={t('console.print')}
      loading={reading}
      onClick={(event) => void printAll(event)}
    />
  )
}
