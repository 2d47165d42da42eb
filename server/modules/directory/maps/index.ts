/** Maps (地图): an area's grids and sites, and the official base maps shown under them. */
import type { Module } from '#platform'
import { routes } from './routes.ts'
import { tables } from './tables.ts'

export const maps: Module = { name: 'maps', tables, handlers: routes }
