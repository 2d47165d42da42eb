import type { Module } from '#platform'

export const announcements: Module = { name: 'announcements', tables: [], handlers: () => [] }
