/** News 资讯. */
import type { Module } from '#platform'

export const news: Module = { name: 'news', tables: [] }
