/** Media library 媒体库. */
import type { Module } from '#platform'

export const library: Module = { name: 'library', tables: [] }
