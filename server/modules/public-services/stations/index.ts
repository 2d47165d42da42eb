/** Service stations (服务站): the public station page, the counter queue, and the rules for appointments, inspections and stock. */
import { findPlaces, successorOf } from '#modules/directory/agencies'
import { caseStepsHook } from '#modules/core/cases'
import * as contract from '#contract/public-services/stations'
import { lazySeed, handle, type Module, nodeHistory } from '#platform'
import { appointmentHooks } from './booking.ts'
import { cancelBookingJob, checkOpeningDaysJob, openingDaysProjection, bookedStationReference } from './closed.ts'
import { inspectionHooks } from './inspecting.ts'
import { callTicket, getCalls, getQueue, putQueue, putTicket } from './queue.ts'
import { getStation } from './station.ts'
import { listLowStockTasks } from './stock.ts'

export const stations: Module = {
  name: 'stations',
  tables: [
    { table: 'stations.day', placement: 'distributed', by: 'county', open: 'no persons', references: { station_id: nodeHistory } },
    {
      table: 'stations.ticket',
      placement: 'distributed',
      by: 'county',
      open: 'numbers without persons, shown on a public screen',
      values: { lane: contract.lanes, state: contract.ticketStates },
      references: { station_id: nodeHistory },
    },
  ],
  handlers: () => [
    handle(contract.getStation, async (ctx, { params }) => {
      // A printed QR code may name a station that has been closed.
      const [place] = await findPlaces(ctx, [params.stationId])
      const id = place === undefined ? params.stationId : (await successorOf(ctx, place)).id
      const { places: _places, openFrom: _openFrom, ...station } = await getStation(ctx, id)
      return station
    }),
    handle(contract.getCalls, (ctx, { params }) => getCalls(ctx, params.stationId)),
    handle(contract.getQueue, (ctx, { node }) => getQueue(ctx, node)),
    handle(contract.putTicket, (ctx, { node, params, body }) => putTicket(ctx, node, params.ticketId, body.lane)),
    handle(contract.callTicket, (ctx, { node, body }) => callTicket(ctx, node, body)),
    handle(contract.putQueue, (ctx, { node, body }) => putQueue(ctx, node, body)),
  ],
  references: [{ table: 'cases.case', references: { about_id: bookedStationReference } }],
  projections: [openingDaysProjection],
  jobs: (services) => [cancelBookingJob(services), checkOpeningDaysJob],
  tasks: listLowStockTasks,
  hooks: [caseStepsHook.implement('appointment', appointmentHooks), caseStepsHook.implement('inspection', inspectionHooks)],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
