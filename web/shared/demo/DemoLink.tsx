/** Opens a page as a demo user with one click. For an intranet page it first has the server start that demo. */
import { type ReactElement, type ReactNode, useState } from 'react'
import { currentLanguage, useT } from '../i18n.ts'
import { useAsyncAction } from '../query.ts'
import { openAsDemoUser } from './signIn.ts'
import type { DemoTarget } from './targets.ts'
import './guideTranslations.ts'

const pollMilliseconds = 1000

/** As server/secondDemo.ts answers. */
interface IntranetStatus {
  state: 'STARTING' | 'READY' | 'FAILED'
  port: number
}

type Refusal = 'intranetFailed' | 'intranetUnavailable'

async function openOnIntranet({ phone, path }: DemoTarget): Promise<Refusal | undefined> {
  const response = await fetch('/demo/intranet', { method: 'POST', headers: { 'x-requested-with': 'fetch' } }).catch(() => undefined)
  if (response?.ok !== true) return response === undefined ? 'intranetFailed' : 'intranetUnavailable'
  const { state, port } = (await response.json()) as IntranetStatus
  if (state === 'FAILED') return 'intranetFailed'
  if (state === 'STARTING') {
    await new Promise((resolve) => void setTimeout(resolve, pollMilliseconds))
    return openOnIntranet({ phone, path })
  }
  // Browsers scope cookies by host and not by port, so the other name of this machine keeps both sessions.
  const host = { localhost: '127.0.0.1', '127.0.0.1': 'localhost' }[location.hostname] ?? location.hostname
  location.assign(`http://${host}:${port}${path}?demoUser=${phone}&language=${currentLanguage()}`)
  return undefined
}

async function open(target: DemoTarget): Promise<Refusal | undefined> {
  if (target.isIntranet) return openOnIntranet(target)
  await openAsDemoUser(target, null)
  return undefined
}

interface DemoLinkProps {
  target: DemoTarget
  className?: string
  children: ReactNode
}

export function DemoLink({ target, className, children }: DemoLinkProps): ReactElement {
  const t = useT()
  const [refusal, setRefusal] = useState<Refusal>()
  const { run, busy, problem } = useAsyncAction(async (chosen: DemoTarget) => setRefusal(await open(chosen)))
  const note = busy ? target.isIntranet && t('demoGuide.intranetStarting') : (problem?.message ?? (refusal && t(`demoGuide.${refusal}`)))
  return (
    <>
      <button type="button" className={className} aria-disabled={busy} onClick={() => void (busy || run(target).catch(() => {}))}>
        {children}
      </button>
      <p role="status">{note}</p>
    </>
  )
}
