/** Service counter (窗口): one page for all service items. It works by keyboard alone, online or offline (docs/adr/0027). */
import { useEffect, useState } from 'react'
import { getProcedure } from '#contract/core/procedures'
import type { Answers } from '#procedures'
import { addTranslations, useT } from '../../../../shared/i18n.ts'
import en from '../../../../shared/core/cases/i18n/counter.en.json'
import zh from '../../../../shared/core/cases/i18n/counter.zh.json'
import { loadDraft, saveDraft } from '../../../../shared/offline/drafts.ts'
import { useOfflineSync } from '../../../../shared/offline/useSync.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Failed, Loading } from '../../../../shared/states.tsx'
import { CaseDetailPane } from '../CaseDetailPane.tsx'
import { useAutoFocus } from '../../../ui/field/keyboard.ts'
import { useUrlState } from '../../../ui/urls.ts'
import { useToast } from '../../../ui/toast.tsx'
import { ApplicationForm, type ApplicationDraft } from './ApplicationForm.tsx'
import { CaseSearch, ItemSearch } from './searches.tsx'
import { enableOfflineMode } from './offlineMode.ts'
import { type CounterCatalogue, toCounterItem } from './catalogue.ts'
import { reusableAnswers, mergeVisitAnswers, visitorOf } from './person.ts'
import { Receipt } from './Receipt.tsx'
import { toOpenCaseInput, type TrackedSlip } from './slips.ts'
import { CounterSidebar } from './CounterSidebar.tsx'
import { type CounterState, useCounter } from './useCounter.ts'
import './counter.css'

addTranslations({ counter: zh }, { counter: en })
enableOfflineMode()

export function CounterPage() {
  const { me, post } = useSession()
  useOfflineSync()
  const desk = useCounter(me.accountId, post?.organisationId ?? '')
  if (desk.kit !== undefined && desk.store !== undefined) return <CounterWorkspace desk={desk} kit={desk.kit} accountId={me.accountId} />
  return desk.problem === undefined ? <Loading /> : <Failed problem={desk.problem} retry={() => location.reload()} />
}

type View = { is: 'items' | 'cases' } | { is: 'form'; filling: ApplicationDraft } | { is: 'receipt' | 'case'; caseId: string }

/** The current visitor's answers so far, and their home area. */
interface Visit {
  said: Answers
  areaCode?: string | undefined
}

const emptyVisit: Visit = { said: {} }

function CounterWorkspace({ desk, kit, accountId }: { desk: CounterState; kit: CounterCatalogue; accountId: string }) {
  const t = useT()
  const toast = useToast()
  const address = useUrlState()
  const draftKey = `counter ${kit.office.id}`
  const [visit, setVisit] = useState(emptyVisit)
  /** Used as a React key, so that each view starts with fresh state. */
  const [viewKey, setViewKey] = useState(0)
  const begin = (code: string): View => {
    const answers = reusableAnswers(kit.offered.find((one) => one.code === code)?.form ?? {}, visit.said)
    const [own] = kit.places
    const near = own?.code === kit.office.areaCode ? own.code : undefined
    const isAreaKnown = visit.areaCode !== undefined || (near !== undefined && kit.places.length === 1)
    return {
      is: 'form',
      filling: { code, answers, areaCode: visit.areaCode ?? near, known: [...Object.keys(answers), ...(isAreaKnown ? ['areaCode'] : [])] },
    }
  }
  const [view, setView] = useState((): View => {
    const [code, filling] = [address.get('item'), loadDraft(accountId, draftKey) as ApplicationDraft | null]
    return code !== undefined ? begin(code) : filling === null ? { is: 'items' } : { is: 'form', filling }
  })
  useEffect(() => saveDraft(accountId, draftKey, view.is === 'form' ? view.filling : null), [accountId, draftKey, view])
  useEffect(() => void (address.get('item') !== undefined && address.set({ item: undefined })))

  function show(next: View) {
    setViewKey((n) => n + 1)
    setView(next)
  }
  /** Switches the view. Offers undo if this discards a partly completed form. */
  function leaveFor(next: View) {
    if (view.is === 'form' && Object.keys(view.filling.answers).some((key) => !view.filling.known.includes(key)))
      toast(t('console.draft.dropped'), () => show(view))
    show(next)
  }
  function showTaken({ caseId, refused }: TrackedSlip) {
    if (refused === undefined) return leaveFor({ is: 'receipt', caseId })
    const { procedure: code, answers, areaCode } = toOpenCaseInput(refused.act).body
    leaveFor({ is: 'form', filling: { code, answers, areaCode, known: [], corrects: caseId } })
  }
  const person = visitorOf(visit.said)
  const shortcuts = [
    {
      key: 'F2',
      name: t('counter.next'),
      run: () => {
        setVisit(emptyVisit)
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
  const cachedItem = kit.offered.find((one) => one.code === code)
  const other = useOperation(getProcedure, { params: { code } }, { enabled: view.is === 'form' && cachedItem === undefined })
  const offered = cachedItem ?? (other.data && toCounterItem(kit.office, other.data))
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
        <div key={viewKey} className="card counter-window">
          {view.is === 'items' && person !== undefined && <p className="note">{t('counter.serving', { name: person.name })}</p>}
          {view.is === 'items' && <ItemSearch kit={kit} reached={desk.reached} onItem={(chosen) => show(begin(chosen))} />}
          {view.is === 'cases' && (
            <CaseSearch
              desk={desk}
              organisationId={kit.office.id}
              onCase={toCase}
              onSlip={(id) => desk.taken.filter(({ caseId }) => caseId === id).forEach(showTaken)}
            />
          )}
          {view.is === 'form' && offered === undefined && (other.error ? <Failed problem={other.error} /> : <Loading />)}
          {view.is === 'form' && offered !== undefined && (
            <ApplicationForm
              desk={desk}
              kit={kit}
              offered={offered}
              filling={view.filling}
              onFilling={(change) => setView((now) => (now.is === 'form' ? { is: 'form', filling: change(now.filling) } : now))}
              onLeave={() => leaveFor({ is: 'items' })}
              onTaken={({ params, body }) => {
                setVisit({ said: mergeVisitAnswers(visit.said, offered.form, body.answers), areaCode: body.areaCode })
                show({ is: 'receipt', caseId: params.caseId })
              }}
            />
          )}
          {taken !== undefined && <Receipt desk={desk} kit={kit} taken={taken} onCase={toCase} />}
          {view.is === 'case' && <CaseView organisationId={kit.office.id} caseId={view.caseId} />}
        </div>
        <CounterSidebar desk={desk} onTaken={showTaken} />
      </div>
    </div>
  )
}

/** Shows a case and focuses its heading, so that Tab continues to its steps and documents. */
function CaseView(props: { organisationId: string; caseId: string }) {
  const t = useT()
  const title = useAutoFocus<HTMLHeadingElement>()
  return (
    <section aria-label={t('console.cases.one')}>
      <h2 ref={title} className="title" tabIndex={-1}>
        {t('console.cases.one')}
      </h2>
      <CaseDetailPane {...props} />
    </section>
  )
}

declare global {
  interface TranslationKeys extends KeysOf<{ counter: typeof zh }> {}
}
