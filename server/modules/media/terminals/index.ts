/** Station terminals 远程教育站点. */
import type { Module } from '#platform'

export const terminals: Module = { name: 'terminals', tables: [] }
