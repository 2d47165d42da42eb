/** The request to hold an election (请示), prefilled from the current term and committee. */
import { useEffect, useState } from 'react'
import { openCase } from '#contract/core/cases'
import { electionKinds, getElectionOutlook } from '#contract/membership/elections'
import type { ReturnsOf } from '#contract/operation'
import {
  addDays,
  checkCongressGrounds,
  checkCongressSize,
  recommendCommitteeSize,
  electionTiming,
  checkTermExtension,
  describeShortNotice,
  minCandidates,
} from '#rules'
import { dayOf } from '../../dates.ts'
import { newId } from '../../device.ts'
import { InlineField } from '../../form/InlineForm.tsx'
import { useDraft } from '../../form/draft.ts'
import { dynamicKey, useLocalize, useT } from '../../i18n.ts'
import { useAction, useOperation } from '../../query.ts'
import { Failed, Loading } from '../../states.tsx'
import { CountInput, ElectionForm, ChipMultiSelect, CalculationNotes } from './controls.tsx'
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
  return data.runningId === null ? <RequestForm organisationId={organisationId} outlook={data} /> : <Loading />
}

/** Leaves time for the superior's reply and for the month's notice of the candidates (ELEC-NOTICE). */
const defaultDaysAhead = 45
/** A congress is requested four months ahead (ELEC-NOTICE). */
const congressDaysAhead = 125

function RequestForm({ organisationId, outlook }: { organisationId: string; outlook: ReturnsOf<typeof getElectionOutlook> }) {
  const t = useT()
  const { term, full, isFree, isBranch, led, county, congress } = outlook
  const [ruleContext] = useState(() => ({ on: dayOf(new Date()), at: county }))
  const advice = recommendCommitteeSize(full, ruleContext)
  const defaultDay = addDays(ruleContext.on, defaultDaysAhead)
  const end = term?.extendedTo ?? term?.nominalEndOn ?? defaultDay
  const isDue = term === null || isFree || ['ON_TIME', 'LATE'].includes(electionTiming(term, defaultDay, ruleContext).is)
  const seatsFor = (what: string) =>
    `${what === 'BY_ELECTION' ? Math.min(1, led.seats) : isBranch && advice.usual === 0 ? 0 : Math.max(advice.fewest, led.seats)}`
  const [what, setWhat] = useState(isDue || led.secretary ? 'TERM' : 'BY_ELECTION')
  const [typed, setTyped] = useState({
    meetOn: ruleContext.on < end && end < defaultDay ? end : defaultDay,
    until: '',
    delegates: `${checkCongressSize(0, ruleContext).usual}`,
    dispersed: false,
    seats: seatsFor(what),
    deputy: what === 'TERM' && led.deputy,
  })
  const [isCongressChosen, setCongressChosen] = useState(false)
  const draft = useDraft(`electionRequest.${organisationId}`, { reason: '' })
  const { reason } = draft.value
  const [caseId] = useState(newId)
  const { run, busy, problem } = useAction(openCase)
  const change = (more: Partial<typeof typed>) => setTyped({ ...typed, ...more })
  const { meetOn, until, deputy, dispersed } = typed
  const seats = Number(typed.seats)
  const isExtension = what === 'EXTENSION'
  const mayHoldCongress = congress !== null && !isExtension && seats > 0
  const isCongress = mayHoldCongress && isCongressChosen
  const delegates = Number(typed.delegates)
  const congressChecks = isCongress
    ? [checkCongressGrounds(congress.members, dispersed, ruleContext), checkCongressSize(delegates, ruleContext)]
    : []
  const timing = what === 'TERM' && term !== null && !isFree && meetOn !== '' ? electionTiming(term, meetOn, ruleContext) : undefined
  const extension = isExtension && term !== null ? checkTermExtension(term, until || addDays(end, 1), ruleContext) : undefined
  const callsMeeting = !isExtension && meetOn !== '' && (what === 'TERM' || seats > 0 || led.seats === 0)
  const shortNotice = callsMeeting
    ? describeShortNotice(isCongress ? 'congressMonths' : 'meetingMonths', ruleContext.on, meetOn, ruleContext)
    : undefined
  const needsReason = isExtension || timing?.is === 'EARLY'
  const isBad = timing?.is === 'TOO_EARLY' || extension?.met === false
  const matters = term === null ? ['TERM'] : ['TERM', 'BY_ELECTION', 'EXTENSION']
  return (
    <ElectionForm
      act={t('elections.request.send')}
      busy={busy}
      problem={problem}
      answers={
        isBad || congressChecks.some(({ met }) => !met)
          ? null
          : {
              what,
              ...(isExtension ? { until } : { meetOn, seats, deputy }),
              ...(isCongress && { congress: true, delegates, dispersed }),
              ...(needsReason && { reason }),
            }
      }
      send={(answers) =>
        run({ params: { organisationId, caseId }, body: { procedure: 'election', version: 1, answers } }).then(() => draft.clear())
      }
    >
      <ChipMultiSelect
        label={t('elections.request.what')}
        ids={matters}
        names={Object.fromEntries(matters.map((one) => [one, t(dynamicKey(`elections.request.${one}`))]))}
        chosen={[what]}
        onChange={([, other = what]) => {
          setWhat(other)
          change({ seats: seatsFor(other), deputy: other === 'TERM' && led.deputy })
        }}
      />
      {mayHoldCongress && (
        <ChipMultiSelect
          label={t('elections.request.body')}
          ids={['MEETING', 'CONGRESS']}
          names={{ MEETING: t(electionKinds.words.MEETING), CONGRESS: t(electionKinds.words.CONGRESS) }}
          chosen={[isCongress ? 'CONGRESS' : 'MEETING']}
          onChange={([, other]) => {
            if (other === undefined) return
            setCongressChosen(other === 'CONGRESS')
            if (other === 'CONGRESS' && meetOn === defaultDay) change({ meetOn: addDays(ruleContext.on, congressDaysAhead) })
          }}
        />
      )}
      {isCongress && (
        <>
          <CountInput
            label={t('elections.request.delegates')}
            required
            name="answers.delegates"
            value={typed.delegates}
            onChange={(text) => change({ delegates: text })}
          />
          <div className="chips">
            <button type="button" className="chip" aria-pressed={dispersed} onClick={() => change({ dispersed: !dispersed })}>
              {t('elections.request.dispersed')}
            </button>
          </div>
          <CalculationNotes
            sums={congressChecks.toSorted((a, b) => Number(b.met) - Number(a.met)).map(({ sentence }) => sentence)}
            isBad={congressChecks.some(({ met }) => !met)}
          />
        </>
      )}
      {isExtension ? (
        <InlineField
          label={t('elections.request.until')}
          name="answers.until"
          required
          type="date"
          value={until}
          onChange={(day) => change({ until: day })}
        />
      ) : (
        <InlineField
          label={t('elections.request.meetOn')}
          name="answers.meetOn"
          required
          type="date"
          value={meetOn}
          onChange={(day) => change({ meetOn: day })}
        />
      )}
      <CalculationNotes sums={[shortNotice, (timing ?? extension)?.sentence]} isBad={isBad} />
      {needsReason && (
        <InlineField
          label={t('elections.request.reason')}
          name="answers.reason"
          required
          value={reason}
          onChange={(text) => draft.set({ reason: text })}
        />
      )}
      {!isExtension && (
        <>
          <CountInput
            label={t(what === 'TERM' ? 'elections.request.seats' : 'elections.request.emptySeats')}
            required
            name="answers.seats"
            value={typed.seats}
            onChange={(text) => change({ seats: text })}
          />
          <CalculationNotes
            sums={[isBranch ? advice.sentence : undefined, seats > 0 ? minCandidates(seats, ruleContext).sentence : undefined]}
          />
          <div className="chips">
            <button type="button" className="chip" aria-pressed={deputy} onClick={() => change({ deputy: !deputy })}>
              {t('elections.request.deputy')}
            </button>
          </div>
        </>
      )}
      <p className="quiet">{t('elections.request.notVillage')}</p>
    </ElectionForm>
  )
}
