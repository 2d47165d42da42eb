/** The command map 一张图: reads the records of other modules by area, as layers. It stores nothing. */
import * as contract from '#contract/command/layers'
import { listIncidentAlarms } from '#modules/command/incidents'
import { lazySeed, handle, type Module } from '#platform'
import { getLayers, getMapArea, listMapRecords } from './read.ts'

export const layers: Module = {
  name: 'layers',
  tables: [],
  handlers: () => [
    handle(contract.getLayers, (ctx, { query }) => getLayers(ctx, query)),
    handle(contract.listMapRecords, (ctx, { query }) => listMapRecords(ctx, query)),
    handle(contract.listMapIncidents, async (ctx, { query }) => ({
      items: await listIncidentAlarms(ctx, (await getMapArea(ctx, query.area)).areaCode),
    })),
  ],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
