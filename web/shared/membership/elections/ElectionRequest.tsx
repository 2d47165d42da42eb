/** The request to hold an election (请示), prefilled from the current term and committee. */
import { useEffect, useState } from 'react'
import { openCase } from '#contract/core/cases'
import { getElectionOutlook } from '#contract/membership/elections'
import type { ReturnsOf } from '#contract/operation'
import { addDays, committeeAdvice, electionTiming, extensionOf, leastCandidates } from '#rules'
import { dayOf } from '../../dates.ts'
import { newId } from '../../device.ts'
import { dynamicKey, useLocalize, useT } from '../../i18n.ts'
import { useAction, useOperation } from '../../query.ts'
import { Failed, Loading } from '../../states.tsx'
import { Figure, Form, Line, Some, Sums } from './controls.tsx'
import './translations.ts'

interface RequestProps {
  organisationId: string
  /** Navigates to the election case once it exists. */
  onOpened: (caseId: string) => void
}

export function ElectionRequest({ organisationId, onOpened }: RequestProps) {
  const localize = useLocalize()
  const { data, error, refetch, isFetchedAfterMount } = useOperation(getElectionOutlook, { params: { organisationId } }, { staleTime: 0 })
  const runningId = isFetchedAfterMount ? data?.runningId : null
  useEffect(() => void (runningId && onOpened(runningId)), [runningId, onOpened])
  if (data === undefined || !isFetchedAfterMount) return error ? <Failed problem={error} retry={() => void refetch()} /> : <Loading />
  if (data.refusal !== null) return <p className="card">{localize(data.refusal)}</p>
  return data.runningId === null ? <Asking organisationId={organisationId} outlook={data} /> : <Loading />
}

/** Leaves time for two replies from the superior and for discussing candidates. */
const usualDaysAhead = 30

function Asking({ organisationId, outlook }: { organisationId: string; outlook: ReturnsOf<typeof getElectionOutlook> }) {
  const t = useT()
  const { term, full, isFree, isBranch, led, county } = outlook
  const [when] = useState(() => ({ on: dayOf(new Date()), at: county }))
  const advice = committeeAdvice(full, when)
  const soon = addDays(when.on, usualDaysAhead)
  const end = term?.extendedTo ?? term?.nominalEndOn ?? soon
  const isDue = term === null || isFree || ['ON_TIME', 'LATE'].includes(electionTiming(term, soon, when).is)
  const seatsFor = (what: string) =>
    `${what === 'BY_ELECTION' ? Math.min(1, led.seats) : isBranch && advice.usual === 0 ? 0 : Math.max(advice.fewest, led.seats)}`
  const [what, setWhat] = useState(isDue || led.secretary ? 'TERM' : 'BY_ELECTION')
  const [typed, setTyped] = useState({
    meetOn: when.on < end && end < soon ? end : soon,
    until: '',
    reason: '',
    seats: seatsFor(what),
    deputy: what === 'TERM' && led.deputy,
  })
  const [caseId] = useState(newId)
  const { run, busy, problem } = useAction(openCase)
  const change = (more: Partial<typeof typed>) => setTyped({ ...typed, ...more })
  const { meetOn, until, reason, deputy } = typed
  const seats = Number(typed.seats)
  const isExtension = what === 'EXTENSION'
  const timing = what === 'TERM' && term !== null && !isFree && meetOn !== '' ? electionTiming(term, meetOn, when) : undefined
  const extension = isExtension && term !== null ? extensionOf(term, until || addDays(end, 1), when) : undefined
  const needsReason = isExtension || timing?.is === 'EARLY'
  const isBad = timing?.is === 'TOO_EARLY' || extension?.met === false
  const matters = term === null ? ['TERM'] : ['TERM', 'BY_ELECTION', 'EXTENSION']
  return (
    <Form
      act={t('elections.request.send')}
      busy={busy}
      problem={problem}
      answers={isBad ? null : { what, ...(isExtension ? { until } : { meetOn, seats, deputy }), ...(needsReason && { reason }) }}
      send={(answers) =>
        void run({ params: { organisationId, caseId }, body: { procedure: 'election', version: 1, answers } }).catch(() => {})
      }
    >
      <Some
        label={t('elections.request.what')}
        ids={matters}
        names={Object.fromEntries(matters.map((one) => [one, t(dynamicKey(`elections.request.${one}`))]))}
        chosen={[what]}
        onChange={([, other = what]) => {
          setWhat(other)
          change({ seats: seatsFor(other), deputy: other === 'TERM' && led.deputy })
        }}
      />
      {isExtension ? (
        <Line label={t('elections.request.until')} type="date" value={until} onChange={(day) => change({ until: day })} />
      ) : (
        <Line label={t('elections.request.meetOn')} type="date" value={meetOn} onChange={(day) => change({ meetOn: day })} />
      )}
      <Sums sums={[(timing ?? extension)?.sentence]} isBad={isBad} />
      {needsReason && <Line label={t('elections.request.reason')} value={reason} onChange={(text) => change({ reason: text })} />}
      {!isExtension && (
        <>
          <Figure
            label={t(what === 'TERM' ? 'elections.request.seats' : 'elections.request.emptySeats')}
            required
            value={typed.seats}
            onChange={(text) => change({ seats: text })}
          />
          <Sums sums={[isBranch ? advice.sentence : undefined, seats > 0 ? leastCandidates(seats, when).sentence : undefined]} />
          <div className="chips">
            <button type="button" className="chip" aria-pressed={deputy} onClick={() => change({ deputy: !deputy })}>
              {t('elections.request.deputy')}
            </button>
          </div>
        </>
      )}
      <p className="quiet">{t('elections.request.notVillage')}</p>
    </Form>
  )
}
