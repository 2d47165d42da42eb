import { PrinterOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import type { AskedRows } from './Listing.tsx'

/** What is read goes on record and costs the platform something, so a paper has an end; it then says that there is more. */
const mostPages = 20

/** Prints a whole list: what has not been read yet is read first. */
export function Print({ asked }: { asked: AskedRows<unknown> }) {
  const t = useT()
  const [reading, setReading] = useState(false)

  async function printAll() {
    setReading(true)
    let read: Omit<AskedRows<unknown>, 'data'> = asked
    for (let n = 0; n < mostPages && read.hasNextPage && asked.fetchNextPage && !read.isError; n += 1) read = await asked.fetchNextPage()
    setReading(false)
    // Once the last rows are drawn.
    requestAnimationFrame(() => requestAnimationFrame(() => print()))
  }

  return <Button icon={<PrinterOutlined aria-hidden />} aria-label={t('console.print')} loading={reading} onClick={() => void printAll()} />
}
