/** Service counter (窗口): one page for all service items. It works by keyboard alone, online or offline (docs/adr/0027). */
import { useEffect, useState } from 'react'
import { getProcedure } from '#contract/core/procedures'
import type { Answers } from '#procedures'
import { addTranslations, useT } from '../../../../shared/i18n.ts'
import en from '../../../../shared/core/cases/i18n/counter.en.json'
import zh from '../../../../shared/core/cases/i18n/counter.zh.json'
import { draftOf, keepDraft } from '../../../../shared/offline/drafts.ts'
import { useKeeping } from '../../../../shared/offline/useSync.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Failed, Loading } from '../../../../shared/states.tsx'
import { CaseRecord } from '../CaseRecord.tsx'
import { useFirst } from '../../../ui/field/first.ts'
import { useAddress } from '../../../ui/address.ts'
import { useUndo } from '../../../ui/undo.tsx'
import { Applying, type Filling } from './Applying.tsx'
import { FindCase, FindItem } from './Finding.tsx'
import { becomeCounter } from './keeping.ts'
import { type Kit, offeredOf } from './kit.ts'
import { knownIn, remember, whoSaid } from './person.ts'
import { Receipt } from './Receipt.tsx'
import { openingIn, type Taken } from './slips.ts'
import { TakenHere } from './TakenHere.tsx'
import { type Desk, useDesk } from './useDesk.ts'
import './counter.css'

addTranslations({ counter: zh }, { counter: en })
becomeCounter()

export function CounterPage() {
  const { me, post } = useSession()
  useKeeping()
  const desk = useDesk(me.accountId, post?.organisationId ?? '')
  if (desk.kit !== undefined && desk.store !== undefined) return <Window desk={desk} kit={desk.kit} accountId={me.accountId} />
  return desk.problem === undefined ? <Loading /> : <Failed problem={desk.problem} retry={() => location.reload()} />
}

type View = { is: 'items' | 'cases' } | { is: 'form'; filling: Filling } | { is: 'receipt' | 'case'; caseId: string }

/** The current visitor's answers so far, and their home area. */
interface Visit {
  said: Answers
  areaCode?: string | undefined
}

const nobody: Visit = { said: {} }

function Window({ desk, kit, accountId }: { desk: Desk; kit: Kit; accountId: string }) {
  const t = useT()
  const tell = useUndo()
  const address = useAddress()
  const draft = `counter ${kit.office.id}`
  const [visit, setVisit] = useState(nobody)
  /** Used as a React key, so that each view starts with fresh state. */
  const [turn, setTurn] = useState(0)
  const begin = (code: string): View => {
    const answers = knownIn(kit.offered.find((one) => one.code === code)?.form ?? {}, visit.said)
    const [own] = kit.places
    const near = own?.code === kit.office.areaCode ? own.code : undefined
    const isSaid = visit.areaCode !== undefined || (near !== undefined && kit.places.length === 1)
    return {
      is: 'form',
      filling: { code, answers, areaCode: visit.areaCode ?? near, known: [...Object.keys(answers), ...(isSaid ? ['areaCode'] : [])] },
    }
  }
  const [view, setView] = useState((): View => {
    const [code, filling] = [address.get('item'), draftOf(accountId, draft) as Filling | null]
    return code !== undefined ? begin(code) : filling === null ? { is: 'items' } : { is: 'form', filling }
  })
  useEffect(() => keepDraft(accountId, draft, view.is === 'form' ? view.filling : null), [accountId, draft, view])
  useEffect(() => void (address.get('item') !== undefined && address.set({ item: undefined })))

  function show(next: View) {
    setTurn((n) => n + 1)
    setView(next)
  }
  /** Switches the view. Offers undo if this discards a partly completed form. */
  function leaveFor(next: View) {
    if (view.is === 'form' && Object.keys(view.filling.answers).some((key) => !view.filling.known.includes(key)))
      tell(t('console.draft.dropped'), () => show(view))
    show(next)
  }
  function showTaken({ caseId, refused }: Taken) {
    if (refused === undefined) return leaveFor({ is: 'receipt', caseId })
    const { procedure: code, answers, areaCode } = openingIn(refused.act).body
    leaveFor({ is: 'form', filling: { code, answers, areaCode, known: [], corrects: caseId } })
  }
  const person = whoSaid(visit.said)
  const shortcuts = [
    {
      key: 'F2',
      name: t('counter.next'),
      run: () => {
        setVisit(nobody)
        leaveFor({ is: 'items' })
      },
    },
    ...(person === undefined ? [] : [{ key: 'F4', name: t('counter.same', { name: person.name }), run: () => leaveFor({ is: 'items' }) }]),
    { key: 'F8', name: t('counter.case.label'), run: () => leaveFor({ is: 'cases' }) },
    { key: 'F9', name: t('counter.reprint'), run: () => document.querySelector<HTMLElement>('.counter-taken > ul button')?.focus() },
  ]
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { key, defaultPrevented, isComposing, altKey, ctrlKey, target } = event
      const isBusy = isComposing || (target instanceof Element && target.closest('dialog, .ant-select') !== null)
      if (defaultPrevented || altKey || ctrlKey || (key === 'Escape' && isBusy)) return
      const run = key === 'Escape' ? () => leaveFor({ is: 'items' }) : shortcuts.find((one) => one.key === key)?.run
      if (run !== undefined) event.preventDefault()
      run?.()
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  })

  const code = view.is === 'form' ? view.filling.code : ''
  const kept = kit.offered.find((one) => one.code === code)
  const other = useOperation(getProcedure, { params: { code } }, { enabled: view.is === 'form' && kept === undefined })
  const offered = kept ?? (other.data && offeredOf(kit.office, other.data))
  const taken = view.is === 'receipt' ? desk.taken.find(({ caseId }) => caseId === view.caseId) : undefined
  const toCase = (caseId: string) => show({ is: 'case', caseId })
  return (
    <div className="page counter">
      <div className="toolbar">
        {shortcuts.map(({ key, name, run }) => (
          <button key={key} type="button" className="chip" aria-keyshortcuts={key} onClick={run}>
            <kbd aria-hidden>{key}</kbd> {name}
          </button>
        ))}
      </div>
      <div className="columns uneven">
        <div key={turn} className="card counter-window">
          {view.is === 'items' && person !== undefined && <p className="note">{t('counter.serving', { name: person.name })}</p>}
          {view.is === 'items' && <FindItem kit={kit} reached={desk.reached} onItem={(chosen) => show(begin(chosen))} />}
          {view.is === 'cases' && (
            <FindCase
              desk={desk}
              organisationId={kit.office.id}
              onCase={toCase}
              onSlip={(id) => desk.taken.filter(({ caseId }) => caseId === id).forEach(showTaken)}
            />
          )}
          {view.is === 'form' && offered === undefined && (other.error ? <Failed problem={other.error} /> : <Loading />)}
          {view.is === 'form' && offered !== undefined && (
            <Applying
              desk={desk}
              kit={kit}
              offered={offered}
              filling={view.filling}
              onFilling={(change) => setView((now) => (now.is === 'form' ? { is: 'form', filling: change(now.filling) } : now))}
              onLeave={() => leaveFor({ is: 'items' })}
              onTaken={({ params, body }) => {
                setVisit({ said: remember(visit.said, offered.form, body.answers), areaCode: body.areaCode })
                show({ is: 'receipt', caseId: params.caseId })
              }}
            />
          )}
          {taken !== undefined && <Receipt desk={desk} kit={kit} taken={taken} onCase={toCase} />}
          {view.is === 'case' && <OneCase organisationId={kit.office.id} caseId={view.caseId} />}
        </div>
        <TakenHere desk={desk} onTaken={showTaken} />
      </div>
    </div>
  )
}

/** Shows a case and focuses its heading, so that Tab continues to its steps and documents. */
function OneCase(props: { organisationId: string; caseId: string }) {
  const t = useT()
  const title = useFirst<HTMLHeadingElement>()
  return (
    <section aria-label={t('console.cases.one')}>
      <h2 ref={title} className="title" tabIndex={-1}>
        {t('console.cases.one')}
      </h2>
      <CaseRecord {...props} />
    </section>
  )
}

declare global {
  interface TranslationKeys extends KeysOf<{ counter: typeof zh }> {}
}
