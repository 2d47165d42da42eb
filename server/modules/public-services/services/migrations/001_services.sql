create schema services;
