import { useEffect, useState } from 'react'
import { useLanguage } from '../../shared/i18n.ts'

const zone = { timeZone: 'Asia/Shanghai' } as const
const dateFormats = {
  zh: new Intl.DateTimeFormat('zh-CN', { ...zone, year: 'numeric', month: 'long', day: 'numeric', weekday: 'short' }),
  en: new Intl.DateTimeFormat('en-GB', { ...zone, year: 'numeric', month: 'short', day: 'numeric', weekday: 'short' }),
}
const timeFormat = new Intl.DateTimeFormat('sv-SE', { ...zone, timeStyle: 'medium' })

/** Formats a time as 10:02:31, in Asia/Shanghai. */
export const formatTimeOfDay = (moment: Date): string => timeFormat.format(moment)

/** Returns the current time, updated on each full second, so that it does not drift over days. */
export function useCurrentTime(): Date {
  const [now, setNow] = useState(() => new Date())
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout>
    const tick = () => {
      setNow(new Date())
      timer = setTimeout(tick, 1000 - (Date.now() % 1000))
    }
    tick()
    return () => clearTimeout(timer)
  }, [])
  return now
}

/** Day and time in Asia/Shanghai. */
export function Clock({ label, now }: { label: string; now: Date }) {
  const language = useLanguage()
  return (
    <time className="clock" aria-label={label} dateTime={now.toISOString()}>
      <span>{dateFormats[language].format(now)}</span> <b>{formatTimeOfDay(now)}</b>
    </time>
  )
}
