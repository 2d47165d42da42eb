/** The user's pending tasks, adjusted with data that only this device has: paper votes and rejected offline commands. */
import { useLocalize, useT } from '../../shared/i18n.ts'
import { useSync } from '../../shared/offline/useSync.ts'
import { holdPlace } from '../../shared/focus.ts'
import { type Turn, useTurns } from '../../shared/tasks.ts'
import { useSealedWord } from '../ui/sealedWord.ts'
import { aboutAct } from '../portal/sync/aboutAct.ts'
import { holdsWords, pageOf } from '../portal/sync/kinds.ts'

export interface MyTurn extends Turn {
  /** Records that the user voted on paper. Stored only on this device, because the voting method must stay secret. */
  onPaper?: () => void
}

/** Task kinds to leave out, because the home page derives them from the gatherings. */
const fromRecords = ['meetings.toConfirm']

export function useMyTurns(): MyTurn[] {
  const paper = useSealedWord<string>('paper')
  const said = (key: string) => () => {
    const goOn = holdPlace()
    paper.keep(key)
    goOn()
  }
  const turns = useTurns(fromRecords, '/floating/turns')
    .filter(({ votes, key }) => !votes || paper.value !== key)
    .map((turn) => (turn.votes ? { ...turn, onPaper: said(turn.key) } : turn))
  return [...useCameBack(), ...turns]
}

/** Returns a task for each offline command that the server rejected, with a link to its form. */
function useCameBack(): MyTurn[] {
  const localize = useLocalize()
  const t = useT()
  const refused = useSync().told.filter(({ receipt }) => receipt.outcome === 'REFUSED')
  return refused.map(({ act, receipt: { problem } }) => ({
    key: act.id,
    title: t('mobile.sync.notDone', { what: aboutAct(act, t) }),
    note: problem === null ? '' : (problem.fields[0]?.message ?? localize(problem.title)),
    act: t(holdsWords(act) ? 'mobile.sync.again' : 'mobile.duty.look'),
    href: pageOf(act),
    votes: false,
  }))
}
