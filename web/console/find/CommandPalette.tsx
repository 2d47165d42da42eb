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

import { isCounterProcedure } from '../../shared/core/cases/useCanOpenCase.ts'
import { dayOf, formatDate } from '../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { pathTo, pathToGathering, workPath } from '../ui/urls.ts'
import { casePageOf, isWorkOf } from '../ui/casePages.ts'
import { pageTitle } from '../ui/navigation.ts'
import { usePermission, usePermittedPages } from '../ui/permissions.ts'
import { type SearchResult, usePageResults } from './pageResults.ts'

interface CommandPaletteProps {
  /** The selected organisation, whose pages are offered. Null if the post cannot read organisations. */
  organisationId: string | null
  onClose: () => void
}

export function CommandPalette({ organisationId, onClose }: CommandPaletteProps) {
  const t = useT()
  const may = usePermission()
  const pagesOf = usePermittedPages()
  const { post } = useSession()
  const handlesCases = may('handle:case')
  const localize = useLocalize()
  const language = useLanguage()
  const id = useId()
  const dialog = useRef<HTMLDialogElement>(null)
  const [, navigate] = useLocation()
  const [q, setQ] = useState('')
  const [activeIndex, setActiveIndex] = useState(0)
  const [entered, setEntered] = useState(false)
  const searchText = q.trim()
  const found = useOperation(
    searchOrganisations,
    { query: { q: searchText, limit: 12 } },
    { keep: true, enabled: organisationId !== null && searchText !== '' },
  )
  // The results may still belong to the previous query.
  const isLoadingOrganisations = organisationId !== null && searchText !== '' && (found.isPending || found.isPlaceholderData)
  // Do not search for a single character, because each read of the list is audited.
  const enabled = organisationId !== null && searchText.length > 1
  const scopedInput = { params: { organisationId: organisationId ?? '' }, query: { q: searchText.slice(0, 40), limit: 6 } }
  const people = useOperation(listMembers, scopedInput, { keep: true, enabled: enabled && may('read:member') }).data?.items ?? []
  const gatherings = useOperation(listGatherings, scopedInput, { keep: true, enabled: enabled && may('read:gathering') }).data?.items ?? []
  const cases =
    useOperation(
      listCases,
      { params: { organisationId: post?.organisationId ?? '' }, query: { view: 'all', q: searchText, limit: 6 } },
      { keep: true, enabled: handlesCases && searchText.length > 1 },
    ).data?.items ?? []
  const procedures = useOperation(listProcedures, {}, { enabled: handlesCases || may('take:case') }).data?.items
  const inCatalogue = useOperation(
    listItems,
    { query: { q: searchText, limit: 6 } },
    { keep: true, enabled: handlesCases && searchText !== '' },
  )
  useEffect(() => dialog.current?.showModal(), [])

  const pageResults = usePageResults(searchText, organisationId ?? '')
  const organisations: SearchResult[] =
    searchText === ''
      ? []
      : (found.data?.items ?? []).map((row) => ({ key: row.id, name: row.shortName, note: row.trail, path: pathTo(row.id) }))
  const recordResults: SearchResult[] =
    organisationId === null || searchText.length < 2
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
            note: `${formatDate(row.heldOn ?? dayOf(new Date(row.plannedStart)), language)} ${row.organisationName}`,
            path: pathToGathering(organisationId, row),
          })),
        ]
  const items: SearchResult[] = (searchText === '' ? [] : (procedures ?? []))
    .filter((one) =>
      `${localize(one.words)} ${one.spelt} ${one.group ? localize(one.group) : ''}`.toLowerCase().includes(searchText.toLowerCase()),
    )
    .flatMap((kind) => {
      const { code: key, area, agencies, begins } = kind
      const name = localize(kind.words)
      if (pageResults.some((page) => page.name === name)) return []
      const inArea = { key, name, note: t(pageTitle(casePageOf(kind))), path: workPath(area, key) }
      if (!handlesCases) return area !== 'services' && isWorkOf(true, kind) && pagesOf().includes(casePageOf(kind)) ? [inArea] : []
      // An agency's own procedures open in their work area. Residents' applications open at the counter.
      if (agencies && begins !== null) return [inArea]
      return isCounterProcedure(kind) ? [{ key, name, note: t('console.cases.open'), path: `/cases?new=${key}` }] : []
    })
  const caseResults: SearchResult[] = (handlesCases && searchText.length > 1 ? cases : []).map((row) => ({
    key: row.id,
    name: row.name,
    note: [localize(row.words), localize(row.stateWords), numberInParts(row.number)].join(' · '),
    path: `/cases?view=all&case=${row.id}`,
  }))
  const catalogueResults: SearchResult[] = (handlesCases && searchText !== '' ? (inCatalogue.data?.items ?? []) : []).map(
    ({ code, name, example }) => ({
      key: code,
      name: localize(name),
      note: t(example ? 'console.find.example' : pageTitle('catalogue')),
      path: `/catalogue?q=${encodeURIComponent(name.zh)}&item=${code}`,
    }),
  )
  const isNamed = ({ name }: SearchResult) => name === searchText
  const results = [
    ...pageResults.filter(isNamed),
    ...organisations,
    ...pageResults.filter((page) => !isNamed(page)),
    ...items,
    ...recordResults,
    ...caseResults,
    ...catalogueResults,
  ]
  const isLoading =
    isLoadingOrganisations ||
    (handlesCases &&
      searchText !== '' &&
      results.length === catalogueResults.length &&
      (inCatalogue.isPending || inCatalogue.isPlaceholderData))
  const chosen = Math.min(activeIndex, results.length - 1)

  // If Enter was pressed while loading, open the first result of the complete query.
  useEffect(() => {
    if (entered && !isLoading) open(results[0])
  })

  function open(result: SearchResult | undefined) {
    setEntered(false)
    if (result === undefined) return
    // The big screen is a separate app, so it needs a full page load.
    if (result.path === '/screen') location.assign(result.path)
    else navigate(result.path)
    dialog.current?.close()
    // Move the focus to the page, so that keyboard users can continue there.
    document.querySelector<HTMLElement>('#main')?.focus()
  }

  function onKey(event: KeyboardEvent) {
    if (event.key === 'ArrowDown') setActiveIndex(Math.min(chosen + 1, results.length - 1))
    else if (event.key === 'ArrowUp') setActiveIndex(Math.max(chosen - 1, 0))
    else if (event.key === 'Enter' && isLoading && activeIndex === 0) setEntered(true)
    else if (event.key === 'Enter') open(results[chosen])
    else return
    event.preventDefault()
  }

  return (
    <dialog ref={dialog} className="find" aria-label={t('console.find.title')} onClose={onClose}>
      <input
        role="combobox"
        aria-expanded="true"
        aria-controls={`${id}-list`}
        aria-activedescendant={results.length === 0 ? undefined : `${id}-${chosen}`}
        aria-label={t(handlesCases ? 'console.find.openCases' : 'console.find.open')}
        placeholder={t(handlesCases ? 'console.cases.searchHint' : 'console.find.placeholder')}
        value={q}
        maxLength={60}
        onChange={(event) => {
          setQ(event.target.value)
          setActiveIndex(0)
          setEntered(false)
        }}
        onKeyDown={onKey}
      />
      <div role="listbox" className="find-goals" id={`${id}-list`} aria-label={t('console.find.title')}>
        {results.map((result, n) => (
          <div
            key={result.key}
            id={`${id}-${n}`}
            role="option"
            tabIndex={-1}
            aria-selected={n === chosen}
            ref={(element) => {
              if (n === chosen) element?.scrollIntoView({ block: 'nearest' })
            }}
            onPointerMove={() => setActiveIndex(n)}
            onClick={() => open(result)}
            onKeyDown={onKey}
          >
            <b>{result.name}</b>
            <small>{result.note}</small>
          </div>
        ))}
      </div>
      {results.length === 0 && (
        <p className="find-none" role="status">
          {found.error ? found.error.message : found.isFetching ? t('shared.loading') : t('console.find.none', { q: searchText })}
        </p>
      )}
      <p className="find-help">{t(handlesCases ? 'console.find.helpCases' : 'console.find.help')}</p>
    </dialog>
  )
}
