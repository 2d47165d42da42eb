import type { Module } from '#platform'

export const forms: Module = { name: 'forms', tables: [], handlers: () => [] }
