/** Live broadcasts 直播. */
import type { Module } from '#platform'

export const live: Module = { name: 'live', tables: [] }
