/**
 * The command palette (Ctrl-K). Finds organisations, members, pages and service items by Chinese characters, pinyin or initials, gatherings
 * by title, and cases by name or number.
 */
import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { listCases, numberInParts } from '#contract/core/cases'
import { listProcedures } from '#contract/core/procedures'
import { listGatherings } from '#contract/party-life/meetings'
import { listMembers } from '#contract/directory/members'
import { searchOrganisations } from '#contract/directory/organisations'
import { listItems } from '#contract/public-services/services'

import { isServed } from '../../shared/core/cases/useBegins.ts'
import { dayOf, showDay } from '../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { pathTo, pathToGathering, workPath } from '../ui/address.ts'
import { areas } from '../ui/areas.ts'
import { isWorkOf, kindPages, workPages } from '../ui/casePages.ts'
import { areaOf, findPage, pageTitle, pathOf } from '../ui/navigation.ts'
import { usePermission, usePermittedPages } from '../ui/permissions.ts'

interface Goal {
  key: string
  name: string
  /** The name in pinyin and as initials. */
  spelt?: string
  note: string
  path: string
}

interface FindProps {
  /** The selected organisation, whose pages are offered. Null if the post cannot read organisations. */
  organisationId: string | null
  onClose: () => void
}

export function Find({ organisationId, onClose }: FindProps) {
  const t = useT()
  const may = usePermission()
  const pagesOf = usePermittedPages()
  const { post } = useSession()
  const handles = may('handle:case')
  const localize = useLocalize()
  const language = useLanguage()
  const id = useId()
  const dialog = useRef<HTMLDialogElement>(null)
  const [, go] = useLocation()
  const [q, setQ] = useState('')
  const [at, setAt] = useState(0)
  const [entered, setEntered] = useState(false)
  const words = q.trim()
  const found = useOperation(
    searchOrganisations,
    { query: { q: words, limit: 12 } },
    { keep: true, enabled: organisationId !== null && words !== '' },
  )
  // The results may still belong to the previous query.
  const isLateHere = organisationId !== null && words !== '' && (found.isPending || found.isPlaceholderData)
  // Do not search for a single character, because each read of the list is audited.
  const enabled = organisationId !== null && words.length > 1
  const inside = { params: { organisationId: organisationId ?? '' }, query: { q: words.slice(0, 40), limit: 6 } }
  const people = useOperation(listMembers, inside, { keep: true, enabled: enabled && may('read:member') }).data?.items ?? []
  const gatherings = useOperation(listGatherings, inside, { keep: true, enabled: enabled && may('read:gathering') }).data?.items ?? []
  const cases =
    useOperation(
      listCases,
      { params: { organisationId: post?.organisationId ?? '' }, query: { view: 'all', q: words, limit: 6 } },
      { keep: true, enabled: handles && words.length > 1 },
    ).data?.items ?? []
  const procedures = useOperation(listProcedures, {}, { enabled: handles || may('take:case') }).data?.items
  const inCatalogue = useOperation(listItems, { query: { q: words, limit: 6 } }, { keep: true, enabled: handles && words !== '' })
  useEffect(() => dialog.current?.showModal(), [])

  const places: Goal[] = pagesOf()
    .filter((page) => organisationId !== null || !pathOf(page, '').startsWith('/o/'))
    .map((page) => ({
      key: page,
      name: t(pageTitle(page)),
      spelt: findPage(page)?.keywords ?? '',
      note: t((areaOf(page) ?? areas.today).title),
      path: pathOf(page, organisationId ?? ''),
    }))
    .filter((goal) => words === '' || `${goal.name} ${goal.spelt}`.toLowerCase().includes(words.toLowerCase()))
  const organisations: Goal[] =
    words === ''
      ? []
      : (found.data?.items ?? []).map((row) => ({ key: row.id, name: row.shortName, note: row.trail, path: pathTo(row.id) }))
  const inHere: Goal[] =
    organisationId === null || words.length < 2
      ? []
      : [
          ...people.map(({ id: memberId, name, organisationId: branchId, organisationName }) => ({
            key: memberId,
            name,
            note: organisationName,
            path: `${pathTo(organisationId, 'members')}?member=${branchId}~${memberId}`,
          })),
          ...gatherings.map((row) => ({
            key: row.id,
            name: row.title,
            note: `${showDay(row.heldOn ?? dayOf(new Date(row.plannedStart)), language)} ${row.organisationName}`,
            path: pathToGathering(organisationId, row),
          })),
        ]
  const items: Goal[] = (words === '' ? [] : (procedures ?? []))
    .filter((one) =>
      `${localize(one.words)} ${one.spelt} ${one.group ? localize(one.group) : ''}`.toLowerCase().includes(words.toLowerCase()),
    )
    .flatMap((kind) => {
      const { code: key, area, agencies, begins } = kind
      // This procedure has its own page, which is already in the page results.
      if (key in kindPages) return []
      const name = localize(kind.words)
      const inArea = { key, name, note: t((areaOf(workPages[area]) ?? areas.services).title), path: workPath(area, key) }
      if (!handles) return area !== 'services' && isWorkOf(true, kind) && pagesOf().includes(workPages[area]) ? [inArea] : []
      // An agency's own procedures open in their work area. Residents' applications open at the counter.
      if (agencies && begins !== null) return [inArea]
      return isServed(kind) ? [{ key, name, note: t('console.cases.open'), path: `/cases?new=${key}` }] : []
    })
  const asked: Goal[] = (handles && words.length > 1 ? cases : []).map((row) => ({
    key: row.id,
    name: row.name,
    note: [localize(row.words), localize(row.stateWords), numberInParts(row.number)].join(' · '),
    path: `/cases?view=all&case=${row.id}`,
  }))
  const catalogued: Goal[] = (handles && words !== '' ? (inCatalogue.data?.items ?? []) : []).map(({ code, name, example }) => ({
    key: code,
    name: localize(name),
    note: t(example ? 'console.find.example' : pageTitle('catalogue')),
    path: `/catalogue?q=${encodeURIComponent(name.zh)}&item=${code}`,
  }))
  const goals = [...organisations, ...places, ...items, ...inHere, ...asked, ...catalogued]
  const isLate =
    isLateHere ||
    (handles && words !== '' && goals.length === catalogued.length && (inCatalogue.isPending || inCatalogue.isPlaceholderData))
  const chosen = Math.min(at, goals.length - 1)

  // If Enter was pressed while loading, open the first result of the complete query.
  useEffect(() => {
    if (entered && !isLate) open(goals[0])
  })

  function open(goal: Goal | undefined) {
    setEntered(false)
    if (goal === undefined) return
    // The big screen is a separate app, so it needs a full page load.
    if (goal.key === 'screen') location.assign(goal.path)
    else go(goal.path)
    dialog.current?.close()
    // Move the focus to the page, so that keyboard users can continue there.
    document.querySelector<HTMLElement>('#main')?.focus()
  }

  function onKey(event: KeyboardEvent) {
    if (event.key === 'ArrowDown') setAt(Math.min(chosen + 1, goals.length - 1))
    else if (event.key === 'ArrowUp') setAt(Math.max(chosen - 1, 0))
    else if (event.key === 'Enter' && isLate && at === 0) setEntered(true)
    else if (event.key === 'Enter') open(goals[chosen])
    else return
    event.preventDefault()
  }

  return (
    <dialog ref={dialog} className="find" aria-label={t('console.find.title')} onClose={onClose}>
      <input
        role="combobox"
        aria-expanded="true"
        aria-controls={`${id}-list`}
        aria-activedescendant={goals.length === 0 ? undefined : `${id}-${chosen}`}
        aria-label={t(handles ? 'console.find.openCases' : 'console.find.open')}
        placeholder={t(handles ? 'console.cases.searchHint' : 'console.find.placeholder')}
        value={q}
        maxLength={60}
        onChange={(event) => {
          setQ(event.target.value)
          setAt(0)
          setEntered(false)
        }}
        onKeyDown={onKey}
      />
      <div role="listbox" className="find-goals" id={`${id}-list`} aria-label={t('console.find.title')}>
        {goals.map((goal, n) => (
          <div
            key={goal.key}
            id={`${id}-${n}`}
            role="option"
            tabIndex={-1}
            aria-selected={n === chosen}
            ref={(element) => {
              if (n === chosen) element?.scrollIntoView({ block: 'nearest' })
            }}
            onPointerMove={() => setAt(n)}
            onClick={() => open(goal)}
            onKeyDown={onKey}
          >
            <b>{goal.name}</b>
            <small>{goal.note}</small>
          </div>
        ))}
      </div>
      {goals.length === 0 && (
        <p className="find-none" role="status">
          {found.error ? found.error.message : found.isFetching ? t('shared.loading') : t('console.find.none', { q: words })}
        </p>
      )}
      <p className="find-help">{t(handles ? 'console.find.helpCases' : 'console.find.help')}</p>
    </dialog>
  )
}
