import { PrinterOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import type { AskedRows } from './Listing.tsx'

/** Limit on the extra pages loaded for printing, because each read is audited and loads the server. A truncated printout says so. */
const mostPages = 20

/** Loads the remaining pages of a list and then prints it. */
export function Print({ asked }: { asked: AskedRows<unknown> }) {
  const t = useT()
  const [reading, setReading] = useState(false)

  async function printAll() {
    setReading(true)
    let read: Omit<AskedRows<unknown>, 'data'> = asked
    for (let n = 0; n < mostPages && read.hasNextPage && asked.fetchNextPage && !read.isError; n += 1) read = await asked.fetchNextPage()
    setReading(false)
    // Wait until the last rows are rendered.
    requestAnimationFrame(() => requestAnimationFrame(() => print()))
  }

  return <Button icon={<PrinterOutlined aria-hidden />} aria-label={t('console.print')} loading={reading} onClick={() => void printAll()} />
}
