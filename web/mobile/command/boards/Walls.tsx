/** The phone as a remote control for the unit's walls. */
import { type ReactElement, useState } from 'react'
import { listWalls, steerWall, unpairWall, type Wall } from '#contract/command/walls'
import {
  describeBoard,
  pairAndName,
  pairingFields,
  steeringConflictLabels,
  toSettings,
  toSteeringValues,
  useSteeringFields,
  wallAddress,
} from '../../../shared/command/boards/wallForms.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useAsyncAction, useOperation } from '../../../shared/query.ts'
import { useFormValues } from '../../../shared/questions.ts'
import { Chips } from '../../ui/Chips.tsx'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { FormSheet } from '../../ui/FormSheet.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Section } from '../../ui/Section.tsx'

export function Walls(): ReactElement {
  const t = useT()
  const [isPairing, setPairing] = useState(false)
  const request = useOperation(listWalls, {}, { refetchInterval: 10_000 })
  return (
    <Page
      title={t('walls.title')}
      back="/"
      foot={
        <button type="button" className="button wide" onClick={() => setPairing(true)}>
          {t('walls.pair')}
        </button>
      }
    >
      <QueryBoundary request={request}>
        {({ items }) =>
          items.length === 0 ? (
            <p className="nothing">{t('walls.empty', { address: wallAddress() })}</p>
          ) : (
            items.map((wall) => <WallCard key={wall.id} wall={wall} />)
          )
        }
      </QueryBoundary>
      {isPairing && <PairingSheet onClose={() => setPairing(false)} />}
    </Page>
  )
}

function WallCard({ wall }: { wall: Wall }): ReactElement {
  const t = useT()
  const [sheet, setSheet] = useState<'steer' | 'unpair'>()
  const unpair = useAction(unpairWall)
  const close = () => setSheet(undefined)
  const facts = [
    [t('walls.state'), t(wall.isOnline ? 'walls.online' : 'walls.offline')],
    [t('walls.board'), describeBoard(wall)],
    [t('walls.area'), wall.placeName],
  ] as const
  return (
    <Section title={wall.name}>
      <div className="stack">
        <Facts rows={facts} />
        <button type="button" className="button outline wide" onClick={() => setSheet('steer')}>
          {t('walls.steer')}
        </button>
        <button type="button" className="text quiet" onClick={() => setSheet('unpair')}>
          {t('walls.unpair')}
        </button>
      </div>
      {sheet === 'steer' && <SteeringSheet wall={wall} onClose={close} />}
      {sheet === 'unpair' && (
        <ConfirmSheet
          title={wall.name}
          submitLabel={t('walls.unpair')}
          back={t('walls.cancel')}
          busy={unpair.busy}
          problem={unpair.problem}
          onConfirm={() => void unpair.run({ params: { wallId: wall.id } }).catch(() => {})}
          onClose={close}
        >
          <p>{t('walls.unpairEffect')}</p>
        </ConfirmSheet>
      )}
    </Section>
  )
}

function PairingSheet({ onClose }: { onClose: () => void }): ReactElement {
  const t = useT()
  const { run, busy, problem } = useAsyncAction(pairAndName)
  const answers = useFormValues({ code: '', name: t('walls.defaultName') })
  return (
    <FormSheet
      title={t('walls.pair')}
      submitLabel={t('walls.pair')}
      busy={busy}
      problem={problem}
      fields={pairingFields()}
      answers={answers}
      onSend={() => run(answers.value)}
      onClose={onClose}
    />
  )
}

function SteeringSheet({ wall, onClose }: { wall: Wall; onClose: () => void }): ReactElement {
  const t = useT()
  const { run, busy, problem } = useAction(steerWall)
  const answers = useFormValues(toSteeringValues(wall))
  const fields = useSteeringFields(answers, (props) => <Chips {...props} />)
  return (
    <FormSheet
      title={wall.name}
      submitLabel={t('walls.apply')}
      busy={busy}
      problem={problem}
      fields={fields}
      conflictLabels={steeringConflictLabels()}
      answers={answers}
      onSend={() => run({ params: { wallId: wall.id }, body: toSettings(answers.value) })}
      onClose={onClose}
    />
  )
}
