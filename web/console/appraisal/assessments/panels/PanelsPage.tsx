/** Expert panels (专家组): the random draw, its panels, the expert pool, and a detail pane for one expert. */
import { Button } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import { expertFields, expertStates, fillSeats, putDraw } from '#contract/appraisal/panels'
import { newId } from '../../../../shared/device.ts'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { translate } from '../../../../shared/i18n.ts'
import { DrawHistory } from '../../../../shared/appraisal/assessments/panels/parts.tsx'
import { useT } from '../../../../shared/appraisal/assessments/panels/translations.ts'
import { useAction } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { Form } from '../../../ui/field/Form.tsx'
import { CheckboxChips } from '../../../ui/field/CheckboxChips.tsx'
import { useUrlState } from '../../../ui/urls.ts'
import { useToast } from '../../../ui/toast.tsx'
import { SplitView } from '../../../ui/list/SplitView.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { DataTable } from '../../../ui/list/DataTable.tsx'
import { ExpertDetail, InviteExpertsForm, useExpertFieldOptions } from './Expert.tsx'
import { type PanelsProps, WithPanels } from './WithPanels.tsx'

export const PanelsPage = () => <WithPanels>{(props) => <PanelsContent {...props} />}</WithPanels>

const tones = { INVITED: 'wait', ACCEPTED: 'ok', LEFT: 'calm' } as const

const invitationBadge = ({ state }: { state: keyof typeof tones }) => (
  <StatusBadge tone={tones[state]}>{translate(expertStates.words[state])}</StatusBadge>
)

function PanelsContent(props: PanelsProps) {
  const { held, assessment } = props
  const t = useT()
  const address = useUrlState()
  const open = (expert: string | undefined) => address.set({ expert })
  const expert = held.experts.find(({ accountId }) => accountId === address.get('expert'))
  const pool = held.experts.filter(({ state }) => state !== 'LEFT')
  const nameOf = (unitId: string) => placeName(held.units.find((unit) => unit.unitId === unitId)?.name)
  const inviting = { key: 'new', title: t('panels.pool.invite'), body: <InviteExpertsForm {...props} onDone={() => open(undefined)} /> }
  return (
    <SplitView
      onClose={() => open(undefined)}
      record={
        expert
          ? { key: expert.accountId, title: expert.name, body: <ExpertDetail {...props} expert={expert} /> }
          : address.get('expert') === 'new'
            ? inviting
            : null
      }
      list={
        <div className="stack panels-page">
          {held.experts.length > 0 && <DrawSection {...props} onOpen={open} />}
          <div className="apart">
            <h2>{t('panels.pool.title', { all: pool.length, accepted: pool.filter(({ state }) => state === 'ACCEPTED').length })}</h2>
            {assessment.state !== 'CLOSED' && (
              <Button type={pool.length === 0 ? 'primary' : 'default'} onClick={() => open('new')}>
                {t('panels.pool.invite')}
              </Button>
            )}
          </div>
          {held.experts.length === 0 ? (
            <Empty text={t('panels.pool.none')} />
          ) : (
            <DataTable
              label={t('panels.pool.label')}
              rows={held.experts}
              idOf={({ accountId }) => accountId}
              openId={expert?.accountId}
              onOpen={({ accountId }) => open(accountId)}
              columns={[
                { key: 'name', title: t('panels.pool.name'), cell: ({ name }) => name },
                { key: 'about', title: t('panels.pool.about'), cell: ({ about }) => about, hideWhenNarrow: true },
                {
                  key: 'fields',
                  title: t('panels.pool.fields'),
                  cell: ({ fields }) => fields.map((field) => t(expertFields.words[field])).join(t('panels.and')),
                  hideWhenNarrow: true,
                },
                {
                  key: 'conflicts',
                  title: t('panels.conflicts.title'),
                  cell: ({ conflicts }) => conflicts.map(({ unitId }) => nameOf(unitId)).join(t('panels.and')),
                },
                {
                  key: 'state',
                  title: t('panels.pool.answer'),
                  cell: invitationBadge,
                },
              ]}
            />
          )}
        </div>
      }
    />
  )
}

function DrawSection({ onOpen, ...props }: PanelsProps & { onOpen: (accountId: string) => void }) {
  const { held, params, assessment } = props
  const t = useT()
  const toast = useToast()
  const filling = useAction(fillSeats)
  const [isRedrawing, setRedrawing] = useState(false)
  const { units, draws, replacements } = held
  if (draws.length === 0 || isRedrawing) return <DrawForm {...props} {...(isRedrawing && { onLeave: () => setRedrawing(false) })} />
  const panels = [...new Set(units.map(({ panel }) => panel ?? 0))].toSorted((a, b) => a - b)
  const fill = () =>
    filling.run({ params, body: {} }).then(
      ({ sentences }) => toast(sentences.map((each) => t(each)).join(' ')),
      () => {},
    )
  return (
    <>
      <ul className="panel-cards">
        {panels.map((panel) => (
          <PanelCard key={panel} held={held} panel={panel} onOpen={onOpen} />
        ))}
      </ul>
      <div className="buttons">
        {replacements.some(({ drawnId }) => drawnId === null) && assessment.state !== 'CLOSED' && (
          <Button type="primary" loading={filling.busy} onClick={() => void fill()}>
            {t('panels.draw.fill')}
          </Button>
        )}
        {units.every(({ announced }) => announced === null) && (
          <>
            <Link className="button small" href={`/schedule?assessment=${assessment.id}`}>
              {t('panels.draw.next')}
            </Link>
            <Button onClick={() => setRedrawing(true)}>{t('panels.draw.again')}</Button>
          </>
        )}
      </div>
      <FormError problem={filling.problem} />
      <DrawHistory draws={draws} />
    </>
  )
}

/** Shows a panel's members and, for each unit, the experts who left and their replacements. */
function PanelCard({ held, panel, onOpen }: Pick<PanelsProps, 'held'> & { panel: number; onOpen: (accountId: string) => void }) {
  const t = useT()
  const units = held.units.filter((unit) => (unit.panel ?? 0) === panel)
  const expertOf = (id: string | null) => held.experts.find(({ accountId }) => accountId === id)
  const seats = units.flatMap((unit) => unit.seats.filter(({ recused }) => !recused))
  const members = seats.filter(({ accountId }, n) => seats.findIndex((each) => each.accountId === accountId) === n)
  return (
    <li className="card">
      <h2>{panel === 0 ? t('panels.draw.without') : t('panels.panel', { panel })}</h2>
      <p className="panel-members">
        {members.map(({ accountId, name, chairs }) => (
          <button key={accountId} type="button" className="link" onClick={() => onOpen(accountId)}>
            {name}
            {chairs && <small> {t('panels.chair')}</small>}
          </button>
        ))}
      </p>
      <ul>
        {units.map(({ unitId, name, seats: own }) => (
          <li key={unitId}>
            {placeName(name)}
            {held.replacements
              .filter((each) => each.unitId === unitId)
              .map(({ leftId, drawnId }) => (
                <small key={leftId} className={drawnId === null ? 'late' : undefined}>
                  {t(drawnId === null ? 'panels.draw.empty' : 'panels.draw.replaced', {
                    left: expertOf(leftId)?.name,
                    drawn: expertOf(drawnId)?.name,
                  })}
                </small>
              ))}
            {own
              .filter(({ accountId, recused }) => !recused && expertOf(accountId)?.conflicts.some((each) => each.unitId === unitId))
              .map((seat) => (
                <small key={seat.accountId} className="late">
                  {t('panels.draw.should', { name: seat.name })}
                </small>
              ))}
          </li>
        ))}
      </ul>
    </li>
  )
}

function DrawForm({ params, held, onLeave }: PanelsProps & { onLeave?: () => void }) {
  const t = useT()
  const [drawId] = useState(newId)
  const action = useAction(putDraw)
  const pool = held.experts.filter(({ state }) => state !== 'LEFT')
  const size = held.seats.length || 5
  const draft = useDraft(`draw.${params.assessmentId}`, {
    panels:
      Math.max(0, ...held.units.map(({ panel }) => panel ?? 0)) || Math.max(1, Math.min(held.units.length, Math.floor(pool.length / size))),
    size,
    fields: expertFields.filter((field) => held.seats.includes(field)),
    reason: '',
  })
  const unansweredCount = pool.filter(({ state }) => state === 'INVITED').length
  return (
    <section className="card panels-form">
      <h2>{t('panels.draw.title', { units: held.units.length })}</h2>
      <Form
        draft={draft}
        action={action}
        submitLabel={t('panels.draw.act')}
        fields={{
          panels: { type: 'count', label: t('panels.draw.panels'), most: 40 },
          size: { type: 'count', label: t('panels.draw.size'), most: 9 },
          reason: held.draws.length > 0 && { type: 'text', label: t('panels.draw.reason'), longest: 200, wide: true },
        }}
        onSend={(body) => action.run({ params: { ...params, drawId }, body })}
        {...(onLeave && { onLeave, onDone: onLeave })}
      >
        <CheckboxChips
          label={t('panels.draw.fields')}
          hint={[t('panels.draw.how'), unansweredCount > 0 ? t('panels.draw.silent', { count: unansweredCount }) : ''].join(' ')}
          chosen={draft.value.fields}
          options={useExpertFieldOptions()}
          onChange={(fields) => draft.change({ fields })}
        />
      </Form>
    </section>
  )
}
