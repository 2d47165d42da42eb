/** Maps 地图: what is drawn of an area, and the official base maps under it. */
import type { Module } from '#platform'
import { routes } from './routes.ts'
import { tables } from './tables.ts'

export const maps: Module = { name: 'maps', tables, handlers: routes }
