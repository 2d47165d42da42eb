/** What waits for me, on my own phone: it alone knows that I voted on paper, and what I did on it that came back. */
import { useLocalize, useT } from '../../shared/i18n.ts'
import { useSync } from '../../shared/offline/useSync.ts'
import { holdPlace } from '../../shared/focus.ts'
import { type Turn, useTurns } from '../../shared/tasks.ts'
import { useSealedWord } from '../ui/sealedWord.ts'
import { aboutAct } from '../portal/sync/aboutAct.ts'
import { holdsWords, pageOf } from '../portal/sync/kinds.ts'

export interface MyTurn extends Turn {
  /** Says to this phone alone that I voted on paper: nobody else is to know who has voted how. */
  onPaper?: () => void
}

/** The home shows from the records which of them wait for whoever runs the branch. */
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

/** What was done here and refused by the platform: named by what it was, with the way to its form. */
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
